package io.tidemark.client;

import io.tidemark.core.protocol.PageResponseHeader;
import java.util.List;

/** One page of a paginated response. */
record GroupPage<T>(PageResponseHeader header, List<T> items) {}
