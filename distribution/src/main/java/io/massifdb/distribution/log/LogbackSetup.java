package io.massifdb.distribution.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.jul.LevelChangePropagator;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.massifdb.kvapi.trace.Span;
import io.massifdb.server.log.LogEntry;
import io.massifdb.server.log.LogLevels;
import io.massifdb.server.log.ProcessLog;
import io.massifdb.server.log.Severity;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.bridge.SLF4JBridgeHandler;

/// Configures Logback from the [ProcessLog]. Logback finds this class as a service, and then reads
/// no XML file, which would slow every start.
public final class LogbackSetup extends ContextAwareBase implements Configurator {
  @Override
  public ExecutionStatus configure(LoggerContext context) {
    Output output = new Output();
    output.setContext(context);
    output.start();
    context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(output);

    // The JDK and the JDBC drivers use java.util.logging.
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    LevelChangePropagator propagator = new LevelChangePropagator();
    propagator.setContext(context);
    context.addListener(propagator);

    ProcessLog.follow(levels -> setLevels(context, levels));
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /// A logger that has had a level keeps one, because the propagator cannot take a level away.
  private static void setLevels(LoggerContext context, LogLevels levels) {
    List<Logger> earlier =
        context.getLoggerList().stream().filter(it -> it.getLevel() != null).toList();
    Stream.concat(earlier.stream(), levels.distinctLoggers().map(context::getLogger))
        .forEach(it -> it.setLevel(Level.valueOf(levels.threshold(it.getName()).name())));
  }

  /// Writes an event to standard error, and keeps it for the debug bundle.
  private static final class Output extends UnsynchronizedAppenderBase<ILoggingEvent> {
    @Override
    protected void append(ILoggingEvent event) {
      @Nullable Object[] arguments = event.getArgumentArray();
      LogEntry entry =
          new LogEntry(
              event.getInstant(),
              Severity.valueOf(event.getLevel().toString()),
              event.getLoggerName(),
              String.valueOf(event.getMessage()),
              arguments == null ? List.of() : Arrays.asList(arguments),
              event.getThrowableProxy() instanceof ThrowableProxy it ? it.getThrowable() : null,
              Span.current().context());
      if (ProcessLog.levels().writes(entry.logger(), entry.level())) {
        // One write, so that the lines of threads do not mix.
        System.err.writeBytes(ProcessLog.format().write(entry).getBytes(UTF_8));
      }
      ProcessLog.keep(entry);
    }
  }
}
