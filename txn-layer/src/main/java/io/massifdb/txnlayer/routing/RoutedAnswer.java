package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a request, or to one piece of it when it was cut at range borders. {@code index}:
 * position of the uncut request in what was sent. {@code movedTo} is the new S, if the range has
 * moved it for this answer.
 */
public record RoutedAnswer(int index, Request request, Answer answer, @Nullable Timestamp movedTo) {
  public RoutedAnswer(int index, Request request, Answer answer) {
    this(index, request, answer, null);
  }
}
