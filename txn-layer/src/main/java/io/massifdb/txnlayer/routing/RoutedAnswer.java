package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import org.jspecify.annotations.Nullable;

/// The answer to a request, or to one piece of a request that was split at range boundaries.
///
/// @param index the position of the original request in the call
/// @param movedTo the new read timestamp, if the range advanced it for this answer
public record RoutedAnswer(int index, Request request, Answer answer, @Nullable Timestamp movedTo) {
  public RoutedAnswer(int index, Request request, Answer answer) {
    this(index, request, answer, null);
  }
}
