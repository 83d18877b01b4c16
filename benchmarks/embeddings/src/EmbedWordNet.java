import ai.djl.huggingface.tokenizers.HuggingFaceTokenizer;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Writes the embeddings of WordNet's definitions and example sentences to an fvecs file.
///
/// The model is all-MiniLM-L6-v2 from LangChain4j's jar. LangChain4j's own class embeds one text at
/// a time, which is slower, so this program gives the model batches of texts of equal length.
public final class EmbedWordNet {
  private static final String MODEL = "all-minilm-l6-v2";
  private static final int DIMENSIONS = 384;
  private static final int TOKENS_PER_BATCH = 512;
  private static final long SEED = 1;

  private EmbedWordNet() {}

  public static void main(String[] args) throws IOException, OrtException {
    if (args.length != 3) {
      throw new IllegalArgumentException("The arguments are: WORDNET-DIRECTORY COUNT OUTPUT-FILE");
    }
    // The tokenizer's library would otherwise report its use, and may download native code.
    System.setProperty("ai.djl.offline", "true");
    System.setProperty("OPT_OUT_TRACKING", "true");
    List<long[]> texts = tokenize(texts(Path.of(args[0])), Integer.parseInt(args[1]));
    write(embed(texts), Path.of(args[2]));
  }

  /// Returns the distinct parts of all glosses, shuffled.
  private static List<String> texts(Path wordNet) throws IOException {
    Set<String> distinct = new TreeSet<>();
    for (String kind : List.of("noun", "verb", "adj", "adv")) {
      for (String line : Files.readAllLines(wordNet.resolve("data." + kind))) {
        int bar = line.indexOf(" | ");
        if (bar < 0) {
          continue;
        }
        // A gloss is a definition and then its examples, each of them in quotes.
        for (String part : line.substring(bar + 3).split("; (?=\")", -1)) {
          distinct.add(part.replace("\"", "").strip());
        }
      }
    }
    distinct.remove("");
    List<String> texts = new ArrayList<>(distinct);
    Collections.shuffle(texts, new Random(SEED));
    return texts;
  }

  /// Returns the tokens of the first `count` texts that the model can tell apart.
  private static List<long[]> tokenize(List<String> texts, int count) throws IOException {
    List<long[]> result = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    try (InputStream json = resource(MODEL + "-tokenizer.json");
        var tokenizer = HuggingFaceTokenizer.newInstance(json, Map.of("padding", "false"))) {
      for (int i = 0; i < texts.size() && result.size() < count; i++) {
        long[] tokens = tokenizer.encode(texts.get(i)).getIds();
        if (seen.add(Arrays.toString(tokens))) {
          result.add(tokens);
        }
      }
    }
    if (result.size() < count) {
      throw new IllegalArgumentException("WordNet has only " + result.size() + " distinct texts.");
    }
    return result;
  }

  private static float[][] embed(List<long[]> texts) throws IOException, OrtException {
    Map<Integer, List<Integer>> byLength = new TreeMap<>();
    for (int i = 0; i < texts.size(); i++) {
      byLength.computeIfAbsent(texts.get(i).length, length -> new ArrayList<>()).add(i);
    }
    float[][] embeddings = new float[texts.size()][];
    OrtEnvironment onnx = OrtEnvironment.getEnvironment();
    onnx.setTelemetry(false);
    try (InputStream model = resource(MODEL + ".onnx");
        var options = new OrtSession.SessionOptions()) {
      options.setIntraOpNumThreads(1);
      try (OrtSession session = onnx.createSession(model.readAllBytes(), options)) {
        int done = 0;
        for (var group : byLength.entrySet()) {
          List<Integer> all = group.getValue();
          int size = Math.max(1, TOKENS_PER_BATCH / group.getKey());
          for (int from = 0; from < all.size(); from += size) {
            List<Integer> batch = all.subList(from, Math.min(all.size(), from + size));
            float[][] pooled =
                run(onnx, session, batch.stream().map(texts::get).toArray(long[][]::new));
            for (int i = 0; i < pooled.length; i++) {
              embeddings[batch.get(i)] = pooled[i];
            }
          }
          done += all.size();
          System.out.printf(
              "%d of %d texts, up to %d tokens%n", done, texts.size(), group.getKey());
        }
      }
    }
    return embeddings;
  }

  /// Returns for each text the mean of its tokens' states, scaled to the length 1.
  private static float[][] run(OrtEnvironment onnx, OrtSession session, long[][] tokens)
      throws OrtException {
    int length = tokens[0].length;
    long[][] ones = new long[tokens.length][length];
    for (long[] row : ones) {
      Arrays.fill(row, 1);
    }
    try (var ids = OnnxTensor.createTensor(onnx, tokens);
        var mask = OnnxTensor.createTensor(onnx, ones);
        var types = OnnxTensor.createTensor(onnx, new long[tokens.length][length]);
        var result =
            session.run(
                Map.of("input_ids", ids, "attention_mask", mask, "token_type_ids", types))) {
      FloatBuffer states = ((OnnxTensor) result.get(0)).getFloatBuffer();
      float[][] pooled = new float[tokens.length][DIMENSIONS];
      for (float[] sum : pooled) {
        for (int i = 0; i < length * DIMENSIONS; i++) {
          sum[i % DIMENSIONS] += states.get();
        }
        double squares = 0;
        for (float value : sum) {
          squares += value * value;
        }
        for (int i = 0; i < DIMENSIONS; i++) {
          sum[i] /= (float) Math.sqrt(squares);
        }
      }
      return pooled;
    }
  }

  private static void write(float[][] embeddings, Path file) throws IOException {
    ByteBuffer record = ByteBuffer.allocate(4 + 4 * DIMENSIONS).order(ByteOrder.LITTLE_ENDIAN);
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      for (float[] embedding : embeddings) {
        record.clear().putInt(DIMENSIONS).asFloatBuffer().put(embedding);
        out.write(record.array());
      }
    }
  }

  private static InputStream resource(String name) {
    return Objects.requireNonNull(EmbedWordNet.class.getResourceAsStream("/" + name), name);
  }
}
