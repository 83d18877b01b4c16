import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/// Runs javac for all modules of one Maven build, and ends with that build.
///
/// Maven forks javac for Error Prone. A build would then start more than 60 compilers, and each
/// would spend most of its life warming up.
///
/// The script `javac` beside this file is the client. It puts javac's arguments into a file of the
/// server's private folder and sends only that file's number, so that another user of the machine
/// cannot have anything compiled. The answer is a line with the exit code, then javac's messages.
final class CompileServer {
  private static final long STACK_BYTES = 16 << 20;

  private CompileServer() {}

  /// @param arguments the private folder, and the process id of Maven
  public static void main(String[] arguments) throws IOException {
    Path folder = Path.of(arguments[0]);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
    ProcessHandle maven = ProcessHandle.of(Long.parseLong(arguments[1])).orElseThrow();
    var _ = maven.onExit().thenRun(() -> System.exit(0));

    try (ServerSocket server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
      Path port = Files.writeString(folder.resolve("port.new"), "" + server.getLocalPort());
      Files.move(port, folder.resolve("port"), StandardCopyOption.ATOMIC_MOVE);
      while (true) {
        Socket client = server.accept();
        Thread.ofPlatform().stackSize(STACK_BYTES).start(() -> compile(client, folder));
      }
    }
  }

  private static void compile(Socket client, Path folder) {
    try (client) {
      String request =
          new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).readLine();
      Path arguments = folder.resolve(Long.toString(Long.parseLong(request)));
      StringWriter messages = new StringWriter();
      PrintWriter out = new PrintWriter(messages);
      int exitCode = ToolProvider.findFirst("javac").orElseThrow().run(out, out, "@" + arguments);
      Files.deleteIfExists(arguments);
      client.getOutputStream().write((exitCode + "\n" + messages).getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void delete(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
      Files.delete(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
