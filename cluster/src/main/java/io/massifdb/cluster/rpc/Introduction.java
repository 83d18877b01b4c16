package io.massifdb.cluster.rpc;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a member presented when it connected.
///
/// @param chain its verified certificates, its own first; empty without TLS
record Introduction(
    Frame.Greeting greeting, InetSocketAddress address, List<X509Certificate> chain) {
  /// The greeting loses the node that it was meant for, since another one is to judge it.
  byte[] encode() {
    Frame.Greeting open =
        new Frame.Greeting(
            greeting.clusterId(),
            greeting.node(),
            greeting.versions(),
            greeting.activeVersion(),
            0,
            greeting.generation(),
            greeting.ageAtStart());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.write(FrameCodec.encode(open).array());
      write(out, address.getAddress().getAddress());
      out.writeShort(address.getPort());
      for (X509Certificate certificate : chain) {
        write(out, certificate.getEncoded());
      }
    } catch (IOException | CertificateException e) {
      throw new AssertionError("a verified certificate cannot be written to memory", e);
    }
    return bytes.toByteArray();
  }

  private static void write(DataOutputStream out, byte[] part) throws IOException {
    out.writeInt(part.length);
    out.write(part);
  }

  /// Returns null for malformed bytes.
  static @Nullable Introduction decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      if (!(FrameCodec.decode(Unpooled.wrappedBuffer(read(in))) instanceof Frame.Greeting hello)) {
        return null;
      }
      InetAddress host = InetAddress.getByAddress(read(in));
      InetSocketAddress address = new InetSocketAddress(host, in.readUnsignedShort());
      List<X509Certificate> chain = new ArrayList<>();
      while (in.available() > 0) {
        chain.add(
            (X509Certificate)
                CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(read(in))));
      }
      return new Introduction(hello, address, chain);
    } catch (IOException | CertificateException | CorruptedFrameException _) {
      return null;
    }
  }

  private static byte[] read(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > in.available()) {
      throw new IOException("a part is longer than the whole");
    }
    return in.readNBytes(length);
  }
}
