package io.massifdb.simulation.bugs;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/// Gets the right to change loaded classes of this process. The JDK gives it to agents only, and to
/// nobody who attaches to himself: a second process does that, with a jar that names this class.
public final class Redefinition {
  private static volatile @Nullable Instrumentation instrumentation;

  private Redefinition() {}

  /// Called by the JDK in the process that is to be changed.
  public static void agentmain(String ignored, Instrumentation given) {
    instrumentation = given;
  }

  /// The second process: the first one's id, the jar.
  public static void main(String[] arguments) throws Exception {
    attach(arguments[0], arguments[1]);
  }

  private static void attach(String process, String jar)
      throws IOException, AttachNotSupportedException, ReflectiveOperationException {
    VirtualMachine machine = VirtualMachine.attach(process);
    try {
      machine.loadAgent(jar);
    } catch (com.sun.tools.attach.AgentLoadException
        | com.sun.tools.attach.AgentInitializationException e) {
      throw new ReflectiveOperationException(e);
    } finally {
      machine.detach();
    }
  }

  public static Instrumentation instrumentation() throws IOException, InterruptedException {
    Instrumentation present = instrumentation;
    if (present == null) {
      Path jar = writeJar();
      try {
        Process second =
            new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx64m",
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty(
                        "surefire.test.class.path", System.getProperty("java.class.path")),
                    Redefinition.class.getName(),
                    Long.toString(ProcessHandle.current().pid()),
                    jar.toString())
                .inheritIO()
                .start();
        int exitCode = second.waitFor();
        present = instrumentation;
        if (exitCode != 0 || present == null) {
          throw new IOException("classes of this process cannot be changed: " + exitCode);
        }
      } finally {
        Files.delete(jar);
      }
    }
    return present;
  }

  private static Path writeJar() throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.putValue("Agent-Class", Redefinition.class.getName());
    attributes.putValue("Can-Redefine-Classes", "true");
    Path jar = Files.createTempFile("massif-bugs", ".jar");
    try (OutputStream file = Files.newOutputStream(jar);
        JarOutputStream _ = new JarOutputStream(file, manifest)) {
      return jar;
    }
  }
}
