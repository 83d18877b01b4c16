package io.massifdb.kvapi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A node's response to a [BatchRequest].
public sealed interface BatchResult {
  /// One answer per request, in request order.
  ///
  /// @param begin the timestamp that the range allocated, if the batch began its transaction or the
  ///   range advanced its S
  /// @param contention the conflicts with other transactions, in chronological order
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

  /// Not executed. `leaseholder`: where to try, if known.
  record NotLeaseholder(@Nullable NodeId leaseholder, @Nullable RangeDescriptor descriptor)
      implements BatchResult {}

  /// Not executed: the epoch or a key does not match the range. `current` lists the descriptors
  /// that this node knows.
  record RangeMismatch(List<RangeDescriptor> current) implements BatchResult {}

  /// Not executed: no such replica here.
  record RangeNotFound() implements BatchResult {}

  /// Not executed: try again after a moment (overload, no quorum yet, shutting down).
  record Unavailable(String message) implements BatchResult {}

  /// Possibly executed: the connection was lost, or the outcome of the proposal is unknown.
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
