package io.massifdb.distribution.applications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/// A relay between an application and its server that writes down each error with the statements of
/// its transaction. Applications seldom log either in full. It understands no TLS.
final class ErrorTrace implements AutoCloseable {
  private static final int PROTOCOL_MAJOR = 3;

  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final int serverPort;
  private final Path file;

  ErrorTrace(int serverPort, Path file) throws IOException {
    this.serverPort = serverPort;
    this.file = Files.writeString(file, "");
    Thread.startVirtualThread(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Session session = new Session(client, new Socket(client.getInetAddress(), serverPort));
        Thread.startVirtualThread(session::run);
      }
    } catch (IOException _) {
      // The trace has been closed.
    }
  }

  synchronized void write(String text) throws IOException {
    Files.writeString(file, text, APPEND);
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }

  private interface Observer {
    void see(int type, List<String> strings) throws IOException;
  }

  private final class Session {
    private final Socket client;
    private final Socket server;
    private final Map<String, String> prepared = new HashMap<>();
    private final List<String> transaction = new CopyOnWriteArrayList<>();
    private String parsed = "";

    Session(Socket client, Socket server) {
      this.client = client;
      this.server = server;
    }

    void run() {
      try {
        relayStart();
      } catch (IOException _) {
        // The relays meet the same end, and close both sockets.
      }
      Thread.startVirtualThread(() -> relay(server, client, this::seeAnswer));
      relay(client, server, this::seeRequest);
    }

    /// The first messages have no type, and the refusal of encryption is a single byte.
    private void relayStart() throws IOException {
      DataInputStream in = new DataInputStream(client.getInputStream());
      DataOutputStream out = new DataOutputStream(server.getOutputStream());
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      while (true) {
        int length = in.readInt();
        byte[] body = in.readNBytes(length - Integer.BYTES);
        out.writeInt(length);
        out.write(body);
        if (body[1] == PROTOCOL_MAJOR) {
          return;
        }
        client.getOutputStream().write(server.getInputStream().readNBytes(1));
      }
    }

    private void relay(Socket from, Socket to, Observer observer) {
      try (from;
          to) {
        DataInputStream in = new DataInputStream(new BufferedInputStream(from.getInputStream()));
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(to.getOutputStream()));
        while (true) {
          int type = in.readUnsignedByte();
          int length = in.readInt();
          byte[] body = in.readNBytes(length - Integer.BYTES);
          observer.see(type, List.of(new String(body, UTF_8).split("\0", -1)));
          out.write(type);
          out.writeInt(length);
          out.write(body);
          if (in.available() == 0) {
            out.flush();
          }
        }
      } catch (IOException _) {
        // One side has left.
      }
    }

    private synchronized void seeRequest(int type, List<String> strings) {
      switch (type) {
        case 'Q' -> transaction.add(strings.getFirst());
        case 'P' -> {
          parsed = strings.get(1);
          prepared.put(strings.getFirst(), parsed);
        }
        case 'B' -> {
          parsed = "";
          transaction.add(prepared.getOrDefault(strings.get(1), ""));
        }
        default -> {}
      }
    }

    private synchronized void seeAnswer(int type, List<String> strings) throws IOException {
      if (type == 'E') {
        StringBuilder text = new StringBuilder();
        for (String field : strings) {
          if (field.matches("(?s)[CMD].*")) {
            text.append("-- ").append(field.substring(1)).append('\n');
          }
        }
        transaction.forEach(statement -> text.append(statement.strip()).append(";\n"));
        write(text + parsed + "\n\n");
      } else if (type == 'Z' && strings.getFirst().equals("I")) {
        transaction.clear();
      }
    }
  }
}
