package io.massifdb.sqltests.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.admission.Account;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.admission.AdmissionSettings;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.server.seam.VirtualThreadScheduler;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Every type refuses a huge text early or notices a cancellation while it reads it. The test
/// counts checkpoints and the processor time of its own thread, so a busy machine does not disturb
/// it.
@Timeout(60)
@Isolated("collecting its huge values pauses all nodes of the JVM")
class LargeInputTest {
  private static final Map<String, String> HUGE = LargeValues.texts(1_000_000);
  private static final Map<String, String> LARGE = LargeValues.texts(100_000);
  private static final int CHECKPOINTS = 3;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final SystemClock CLOCK = new SystemClock();
  private static final Admission ADMISSION =
      new Admission(AdmissionSettings.forProcessors(1), CLOCK, new VirtualThreadScheduler());

  /// Beside the strings, these keep their text, or a part of it, without reading it.
  private static final Set<TypeKind> UNREAD =
      Set.of(
          TypeKind.UNKNOWN,
          TypeKind.CSTRING,
          TypeKind.PG_NODE_TREE,
          TypeKind.ACLITEM,
          TypeKind.INTERNAL_CHAR,
          TypeKind.VOID,
          TypeKind.REFCURSOR);

  @AfterAll
  static void close() {
    ADMISSION.close();
    CLOCK.close();
  }

  /// The kinds left out need a definition, and read as a name or a built-in range does.
  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"ENUM", "NAMED", "RANGE", "MULTIRANGE"})
  void inputIsRefusedOrCancelled(TypeKind kind) {
    SqlType type = type(kind);
    HUGE.forEach((shape, text) -> {
      boolean stopped =
          isStopped(shape, () -> TextParser.parse(text, type, EvaluationContext.NONE));
      assertThat(stopped || kind.category() == 'S' || UNREAD.contains(kind)).as(shape).isTrue();
    });
  }

  @Test
  void outputOfManyPartsIsCancelled() {
    Map.of(
            TypeKind.ARRAY,
            "{~#,~1}",
            TypeKind.VARBIT,
            "1~0~",
            TypeKind.HSTORE,
            "~k#=>v,~k=>v",
            TypeKind.TSVECTOR,
            "~a#é b ~",
            TypeKind.INT4MULTIRANGE,
            "{~[#0,#1],~empty}",
            TypeKind.POLYGON,
            "(~(#,1),~(0,0))")
        .forEach((kind, shape) -> {
          Object value = TextParser.parse(LARGE.get(shape), type(kind), EvaluationContext.NONE);
          assertThat(
                  isStopped(
                      shape, () -> TextFormat.format(value, type(kind), EvaluationContext.NONE)))
              .as(shape)
              .isTrue();
        });
  }

  private static SqlType type(TypeKind kind) {
    return switch (kind) {
      case ARRAY -> SqlType.array(SqlType.INT4);
      case RECORD -> SqlType.row(RowType.of(List.of(new RowType.Field("f", SqlType.TEXT))));
      default -> SqlType.of(kind);
    };
  }

  private static boolean isStopped(String what, Supplier<Object> work) {
    AtomicInteger checks = new AtomicInteger();
    StopSignal signal =
        () ->
            checks.incrementAndGet() > CHECKPOINTS
                ? new SqlException(SqlState.QUERY_CANCELED, "cancelled")
                : null;
    long began = THREADS.getCurrentThreadCpuTime();
    boolean stopped = false;
    try (Work _ = ADMISSION.begin(new Account(Priority.FRESH), signal)) {
      var _ = work.get();
    } catch (SqlException | StackOverflowError _) {
      // A session reports an exhausted stack as 54001.
      stopped = true;
    }
    assertThat(Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - began))
        .as(what)
        .isLessThan(Duration.ofSeconds(2));
    return stopped;
  }
}
