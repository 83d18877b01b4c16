package io.massifdb.kvapi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a node says to a {@link BatchRequest}. */
public sealed interface BatchResult {
  /**
   * One answer per request, in their order. {@code begin}: what was drawn for a transaction that
   * began with the batch, or whose S the range has moved. {@code contention}: who was in its way,
   * in the order of time.
   */
  record Answers(
      List<Answer> answers, @Nullable Timestamp begin, Waits waits, List<Contention> contention)
      implements BatchResult {
    public Answers {
      answers = List.copyOf(answers);
    }

    public Answers(List<Answer> answers) {
      this(answers, null);
    }

    public Answers(List<Answer> answers, @Nullable Timestamp begin) {
      this(answers, begin, Waits.NONE, List.of());
    }
  }

  /** Not executed. {@code leaseholder}: where to try, if known. */
  record NotLeaseholder(@Nullable NodeId leaseholder, @Nullable RangeDescriptor descriptor)
      implements BatchResult {}

  /**
   * Not executed: the epoch or a key does not fit; {@code current} are the descriptors known here.
   */
  record RangeMismatch(List<RangeDescriptor> current) implements BatchResult {}

  /** Not executed: no such replica here. */
  record RangeNotFound() implements BatchResult {}

  /** Not executed: try again after a moment (overload, no quorum yet, shutting down). */
  record Unavailable(String message) implements BatchResult {}

  /** Perhaps executed: the proposal's fate or the connection was lost. */
  record Ambiguous(String message) implements BatchResult {}

  /// The result of a batch of one request.
  static BatchResult of(Answer answer) {
    return new Answers(List.of(answer));
  }

  static BatchResult done() {
    return of(new Answer.Done());
  }

  static BatchResult refused(Answer.Reason reason, String message) {
    return of(new Answer.Refused(reason, message));
  }

  /// Whether the batch was executed and its first answer is [Answer.Done].
  default boolean isDone() {
    return this instanceof Answers result && result.answers().getFirst() instanceof Answer.Done;
  }
}
