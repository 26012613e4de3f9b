package io.tidemark.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.RejectionsBody.Rejection;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.core.protocol.verdict.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares the headers and bodies of the broker requests with golden frames, which the plug-in's tests also read. */
class BrokerFramesTest {

    private static final String FILE = "/golden/broker-frames.txt";
    private static final String BROKER = "broker-a";
    private static final byte[] NO_BODY = new byte[0];

    private static final BrokerRowsBody ADVANCED = BrokerRowsBody.builder()
            .row("orders@billing", false)
            .position(0, 120)
            .build();

    private final Map<String, String> frames;

    BrokerFramesTest() throws IOException {
        try (InputStream in = Objects.requireNonNull(BrokerFramesTest.class.getResourceAsStream(FILE), FILE)) {
            frames = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#") && !line.isBlank())
                    .map(line -> line.split(" ", 2))
                    .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        }
    }

    @Test
    void reportMember() {
        MemberReport report = new MemberReport(
                "10.0.0.2:10911",
                4242,
                17,
                false,
                "full",
                "1.2.3",
                "5.3.3",
                new MemberReport.Forecast(
                        Verdict.UNPROTECTED, "lagging", "It lags.", "Wait.", "slave", 0, 250, 600, -1, List.of("caf?")),
                "10.0.0.2:40000",
                List.of(
                        new MemberReport.Peer("10.0.0.1:10912", true, 9_000),
                        new MemberReport.Peer("10.0.0.3:40001", false, 70)),
                List.of(),
                Map.of(),
                Map.of(),
                null,
                List.of());

        check(
                "member-request",
                RemotingCommand.request(
                        RequestCode.REPORT_MEMBER, 9, ExtFields.of(FieldName.BROKER_NAME, BROKER), report.encode()));
        assertThat(MemberReport.decode(report.encode())).isEqualTo(report);
    }

    @Test
    void reportMemberWithAnException() throws MalformedFrameException {
        ByteBuffer frame = ByteBuffer.wrap(
                HexFormat.of().parseHex(Objects.requireNonNull(frames.get("member-request-uncovered"))));
        byte[] body = RemotingFrameCodec.decode(frame.position(Integer.BYTES)).body();

        assertThat(MemberReport.decode(body).uncovered())
                .containsExactly(new Uncovered("late-commits", "Late.", "Commit.", List.of(), List.of("caf?"), 1, 550));
        assertThat(MemberReport.decode(body).encode()).isEqualTo(body);
    }

    @Test
    void describeClaim() throws MalformedFrameException {
        RemotingCommand request =
                RemotingCommand.request(RequestCode.DESCRIBE_CLAIM, 1, ExtFields.of(FieldName.BROKER_NAME, BROKER));
        ClaimResponseHeader claim = new ClaimResponseHeader(
                900,
                700,
                3,
                "10.0.0.1:10911",
                4242,
                true,
                17,
                250,
                1_700_000_000_000L,
                2,
                5_000_000_000L,
                4,
                "",
                false);
        ClaimResponseHeader none = ClaimResponseHeader.unclaimed(900);

        check("describe-request", request);
        assertThat(check("describe-response", success(request, claim.toFields(), NO_BODY), ClaimResponseHeader::from))
                .isEqualTo(claim);
        assertThat(check(
                        "describe-response-unclaimed",
                        success(request, none.toFields(), NO_BODY),
                        ClaimResponseHeader::from))
                .isEqualTo(none);
    }

    @Test
    void claimBroker() throws MalformedFrameException {
        ClaimBrokerRequestHeader header = new ClaimBrokerRequestHeader(BROKER, 700, 4, "10.0.0.2:10911", 4343, true);
        RemotingCommand request = RemotingCommand.request(RequestCode.CLAIM_BROKER, 2, header.toFields());

        assertThat(check("claim-request", request, ClaimBrokerRequestHeader::from))
                .isEqualTo(header);
        check("claim-response", success(request, AnswerHeader.success(901).toFields(), NO_BODY));
    }

    @Test
    void writeBrokerOffsets() throws MalformedFrameException {
        WriteBrokerRequestHeader header =
                new WriteBrokerRequestHeader(BROKER, 901, 1, 900, 5_000_000_100L, 1_700_000_001_000L, 2);
        byte[] rows = BrokerRowsBody.builder()
                .row("orders@billing", false)
                .position(0, 100)
                .position(300, 5_000_000_000L)
                .position(70_000, 1)
                .row("orders@audit", true)
                .position(1, 7)
                .row("old@billing", true)
                .row("café@billing", false)
                .position(0, 1)
                .build()
                .encode();
        RemotingCommand request = RemotingCommand.request(RequestCode.WRITE_BROKER_OFFSETS, 3, header.toFields(), rows);
        RejectionsBody rejections = new RejectionsBody(List.of(
                new Rejection(0, 70_000, "cannot be stored"),
                new Rejection(3, RejectionsBody.WHOLE_ROW, "cannot be stored")));

        assertThat(check("write-request", request, WriteBrokerRequestHeader::from))
                .isEqualTo(header);
        assertThat(BrokerRowsBody.decodeRequest(rows).encode()).isEqualTo(rows);
        check("write-response", success(request, AnswerHeader.success(902).toFields(), rejections.encode()));
        assertThat(RejectionsBody.decode(rejections.encode())).isEqualTo(rejections);
        check(
                "fenced-response",
                RemotingCommand.response(
                        request,
                        ErrorKind.FENCED.code(),
                        "token=901 is not the current token",
                        AnswerHeader.error(ErrorKind.FENCED).toFields()));
    }

    @Test
    void advanceBrokerOffsets() throws MalformedFrameException {
        AdvanceBrokerRequestHeader header = new AdvanceBrokerRequestHeader(BROKER, 901, 1);
        RemotingCommand request =
                RemotingCommand.request(RequestCode.ADVANCE_BROKER_OFFSETS, 4, header.toFields(), ADVANCED.encode());

        assertThat(check("advance-request", request, AdvanceBrokerRequestHeader::from))
                .isEqualTo(header);
        check(
                "advance-response",
                success(request, AnswerHeader.success(903).toFields(), new RejectionsBody(List.of()).encode()));
        check("signed-request", inNameOrder(new RequestSigner("golden-secret-key").sign(request, "brokers")));
    }

    @Test
    void listBrokerOffsets() throws MalformedFrameException {
        ListBrokerRequestHeader page = new ListBrokerRequestHeader(BROKER, "orders@audit", "");
        ListBrokerRequestHeader row = new ListBrokerRequestHeader(BROKER, "", "orders@billing");
        RemotingCommand request = RemotingCommand.request(RequestCode.LIST_BROKER_OFFSETS, 5, page.toFields());
        byte[] rows = BrokerRowsBody.builder()
                .row("orders@billing", false)
                .position(0, 120)
                .position(300, 5_000_000_000L, true)
                .build()
                .encode();

        assertThat(check("list-request", request, ListBrokerRequestHeader::from))
                .isEqualTo(page);
        assertThat(check("list-request-row", request.withExtFields(row.toFields()), ListBrokerRequestHeader::from))
                .isEqualTo(row);
        check("list-response", success(request, new PageResponseHeader(904, false, true).toFields(), rows));
        assertThat(BrokerRowsBody.decodeResponse(rows).encode()).isEqualTo(rows);
    }

    @Test
    void watchBroker() throws MalformedFrameException {
        WatchBrokerRequestHeader header = new WatchBrokerRequestHeader(BROKER, 904, 10_000);
        RemotingCommand request = RemotingCommand.request(RequestCode.WATCH_BROKER, 6, header.toFields());
        byte[] rows = BrokerRowsBody.builder()
                .row("orders@billing", false)
                .position(0, 50, true)
                .row("orders@audit", true)
                .build()
                .encode();
        WatchResponseHeader relist = new WatchResponseHeader(906, true);

        assertThat(check("watch-request", request, WatchBrokerRequestHeader::from))
                .isEqualTo(header);
        check("watch-response", success(request, new WatchResponseHeader(906, false).toFields(), rows));
        assertThat(check(
                        "watch-response-relist",
                        success(
                                request,
                                relist.toFields(),
                                BrokerRowsBody.builder().build().encode()),
                        WatchResponseHeader::from))
                .isEqualTo(relist);
    }

    private static RemotingCommand success(RemotingCommand request, ExtFields fields, byte[] body) {
        return RemotingCommand.response(request, ResponseCode.SUCCESS, null, fields, body);
    }

    private static RemotingCommand inNameOrder(RemotingCommand request) {
        Map<String, String> byName = new TreeMap<>();
        request.extFields().forEach(byName::put);
        ExtFields.Builder sorted = ExtFields.builder();
        byName.forEach(sorted::add);
        return request.withExtFields(sorted.build());
    }

    private void check(String name, RemotingCommand command) {
        assertThat(HexFormat.of().formatHex(RemotingFrameCodec.encode(command)))
                .as(name)
                .isEqualTo(frames.get(name));
    }

    /** Checks a command's encoding, and returns the header decoded from the golden frame. */
    private <H> H check(String name, RemotingCommand command, Function<ExtFields, H> parser)
            throws MalformedFrameException {
        check(name, command);
        ByteBuffer frame = ByteBuffer.wrap(HexFormat.of().parseHex(Objects.requireNonNull(frames.get(name))));
        return parser.apply(
                RemotingFrameCodec.decode(frame.position(Integer.BYTES)).extFields());
    }
}
