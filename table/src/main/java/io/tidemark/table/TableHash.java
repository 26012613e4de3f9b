package io.tidemark.table;

import java.nio.charset.StandardCharsets;

/**
 * The order-independent 64-bit table hash, used to check that replicas are equal at the same index. It covers row keys,
 * queue ids, offsets, held flags, claims, unseen changes and bookmarks, but not the index, term, time or moved times.
 *
 * <p>All arithmetic is on 64-bit words and wraps.
 *
 * <pre>
 * fnv(row)          FNV-1a, 64 bits, over the ASCII bytes of the row key:
 *                   h = 0xcbf29ce484222325; for each byte b: h = (h ^ b) * 0x00000100000001b3
 * mix(z)            the finalizer of SplitMix64:
 *                   z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9
 *                   z = (z ^ (z >>> 27)) * 0x94d049bb133111eb
 *                   z =  z ^ (z >>> 31)
 * rowHash(row)      mix(fnv(row))
 * positionHash      mix(mix(rowHash(row) + (queueId + 1) * 0x9e3779b97f4a7c15) ^ word)
 *                   word = offset, or offset + 2^63 while a reset holds the position
 * claimHash         h = rowHash(broker); for each v: h = mix(h + 0x9e3779b97f4a7c15) ^ v; then mix(h)
 *                   v = token, epoch, rowHash(owner), session, acting (0 or 1), sequence, activeMillis,
 *                       mark, markEpoch, logPosition, skipped, overflow;
 *                       then rowHash(lineage), if the claim has one;
 *                       then rowHash(kind), rowHash(text), timeMillis of the notice, if the claim has one;
 *                       then 1, if the claim is observing
 * unseenHash        positionHash with ~rowHash(row), queueId -1 for a whole row, and word = revision
 * bookmarkHash      like claimHash, from rowHash(name); texts are UTF-8
 *                   v = rowHash(group), revision, timeMillis, rowHash(account), rowHash(reason), positions,
 *                       the sum of the positionHash of its positions, none of them held
 * groupClaimHash    like claimHash, from rowHash(group@scope); v = token, rowHash(owner), session, sequence
 * table hash        the sum over all of these; 0 for an empty table
 * </pre>
 *
 * <p>Because the hash is a sum, it is updated incrementally: subtract the old position's hash and add the new one.
 * {@code mix} is a bijection, so tables that differ in a single offset always have different hashes. The hash does not
 * protect against offsets chosen deliberately to collide.
 */
public final class TableHash {

    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x00000100000001b3L;
    private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

    private TableHash() {}

    /** Returns the hash of a row key. All bits are well mixed, so any of them can select a segment. */
    public static long rowHash(String row) {
        long hash = FNV_BASIS;
        for (int i = 0; i < row.length(); i++) {
            hash = (hash ^ row.charAt(i)) * FNV_PRIME;
        }
        return mix(hash);
    }

    /** Returns the {@link #rowHash(String)} of the first {@code length} bytes, which are ASCII. */
    static long rowHash(byte[] row, int length) {
        long hash = FNV_BASIS;
        for (int i = 0; i < length; i++) {
            hash = (hash ^ row[i]) * FNV_PRIME;
        }
        return mix(hash);
    }

    /** Returns one position's contribution to the table hash. */
    public static long positionHash(long rowHash, int queueId, long offset, boolean held) {
        return wordHash(rowHash, queueId, StoredRow.word(offset, held));
    }

    /** Returns the offset that gives a position this {@link #positionHash}, or a negative number if none does. */
    public static long offsetWithHash(long rowHash, int queueId, boolean held, long positionHash) {
        long word = unmix(positionHash) ^ mix(rowHash + (queueId + 1) * GOLDEN_RATIO);
        return word ^ StoredRow.word(0, held);
    }

    /** Computes {@link #positionHash} from a {@link StoredRow}'s packed word. */
    static long wordHash(long rowHash, int queueId, long word) {
        return mix(mix(rowHash + (queueId + 1) * GOLDEN_RATIO) ^ word);
    }

    /** Returns a claim's contribution to the table hash, without its unseen changes. */
    static long claimHash(Claim claim) {
        Claimant claimant = claim.claimant();
        Claim.Progress progress = claim.progress();
        long[] values = {
            claim.token(),
            claimant.epoch(),
            rowHash(claimant.owner()),
            claimant.session(),
            claimant.acting() ? 1 : 0,
            claim.sequence(),
            claim.activeMillis(),
            progress.mark(),
            progress.markEpoch(),
            progress.logPosition(),
            progress.skipped(),
            claim.overflow()
        };
        long hash = extend(rowHash(claim.broker()), values);
        // Absent members add nothing, so that a claim of an older format keeps its hash.
        if (!claim.lineage().isEmpty()) {
            hash = extend(hash, rowHash(claim.lineage()));
        }
        StoredNotice notice = claim.notice();
        if (notice != null) {
            hash = extend(hash, rowHash(notice.kind()), rowHash(notice.text()), notice.timeMillis());
        }
        if (claim.observing()) {
            hash = extend(hash, 1);
        }
        return mix(hash);
    }

    /** Returns the sum of {@link #positionHash} over a row. */
    public static long positionsHash(String row, OffsetRow offsets) {
        long rowHash = rowHash(row);
        long hash = 0;
        for (int i = 0; i < offsets.size(); i++) {
            hash += positionHash(rowHash, offsets.queueId(i), offsets.offset(i), offsets.held(i));
        }
        return hash;
    }

    /** Returns a bookmark's contribution to the table hash, given the sum of the hashes of its positions. */
    public static long bookmarkHash(StoredBookmark bookmark, long positionsHash) {
        return chain(
                bookmark.name(),
                rowHash(bookmark.group()),
                bookmark.revision(),
                bookmark.timeMillis(),
                utf8Hash(bookmark.account()),
                utf8Hash(bookmark.reason()),
                bookmark.positions(),
                positionsHash);
    }

    /** Returns a group claim's contribution to the table hash. */
    public static long groupClaimHash(GroupClaim claim) {
        return chain(
                claim.group() + '@' + claim.scope(),
                claim.token(),
                rowHash(claim.owner()),
                claim.session(),
                claim.sequence());
    }

    private static long chain(String name, long... values) {
        return mix(extend(rowHash(name), values));
    }

    private static long extend(long start, long... values) {
        long hash = start;
        for (long value : values) {
            hash = mix(hash + GOLDEN_RATIO) ^ value;
        }
        return hash;
    }

    private static long utf8Hash(String text) {
        return rowHash(new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    }

    /** Returns an unseen change's contribution to the table hash. */
    static long unseenHash(long rowHash, int queueId, long revision) {
        return wordHash(~rowHash, queueId, revision);
    }

    static long mix(long z) {
        long mixed = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    /** Inverts {@link #mix}. The factors are the inverses of its factors modulo 2^64. */
    private static long unmix(long z) {
        long unmixed = (z ^ (z >>> 31) ^ (z >>> 62)) * 0x319642b2d24d8ec3L;
        unmixed = (unmixed ^ (unmixed >>> 27) ^ (unmixed >>> 54)) * 0x96de1b173f119089L;
        return unmixed ^ (unmixed >>> 30) ^ (unmixed >>> 60);
    }
}
