package io.massifdb.expression.nearest;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.nearest.Candidates.Candidate;
import io.massifdb.kvapi.port.ScanEvaluator;
import java.util.List;

/// A scan program that scores the entries of a vector index beside the data, and sends only the
/// keys of the best ones. [Candidates#addOutput] reads its output.
///
/// @param count how many entries each page of the scan sends at most
/// @param cells the cells whose codes the scan reads, in key order, each as the prefix of its keys
///   and the score of its centroid
public record NearestProgram(Nearness nearness, float[] query, int count, List<Candidate> cells) {
  /// The first byte, which no other kind of scan program has.
  private static final int KIND = 4;

  public static boolean isEncodedIn(byte[] program) {
    return program.length > 0 && program[0] == KIND;
  }

  public byte[] encode() {
    ByteWriter out = new ByteWriter(16 + query.length * Float.BYTES + 32 * cells.size());
    out.writeByte(KIND);
    out.writeByte(nearness.scoresByInnerProduct() ? 1 : 0);
    out.writeVarint(count);
    out.writeVarint((long) query.length * Float.BYTES);
    out.writeBytes(PointCodes.exact(query));
    out.writeList(cells, cell -> cell.writeTo(out));
    return out.toBytes();
  }

  public static ScanEvaluator.Evaluation begin(byte[] program) {
    ByteReader in = new ByteReader(program, 1, program.length);
    boolean byInnerProduct = in.readByte() == 1;
    Candidates best = new Candidates(Math.toIntExact(in.readVarint()));
    PointCodes.Scorer scorer = new PointCodes.Scorer(in.readBytes(in.readCount()), byInnerProduct);
    return new NearestEvaluation(scorer, in.readList(() -> Candidate.readFrom(in)), best);
  }
}
