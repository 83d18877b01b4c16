package io.massifdb.sqlengine.state.peers;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.massifdb.kvapi.codec.MalformedMessageException;
import io.massifdb.sqlengine.proto.Questions;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Encodes the contents of [NodeQuestions] that consist of plain values.
public final class QuestionCodec {
  private QuestionCodec() {}

  public static <T> T parse(Parser<T> parser, byte[] bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new MalformedMessageException("a question or an answer of a node is malformed", e);
    }
  }

  public static byte[] numbers(List<Long> numbers) {
    return Questions.Numbers.newBuilder().addAllNumbers(numbers).build().toByteArray();
  }

  public static List<Long> numbers(byte[] bytes) {
    return parse(Questions.Numbers.parser(), bytes).getNumbersList();
  }

  public static byte[] runningIds(@Nullable List<Long> ids) {
    var message = Questions.RunningIds.newBuilder();
    if (ids != null) {
      message.setIds(Questions.Numbers.newBuilder().addAllNumbers(ids));
    }
    return message.build().toByteArray();
  }

  public static @Nullable List<Long> runningIds(byte[] bytes) {
    var message = parse(Questions.RunningIds.parser(), bytes);
    return message.hasIds() ? message.getIds().getNumbersList() : null;
  }

  public static byte[] tableAndUser(long id, String user) {
    return Questions.FragileTable.newBuilder().setTableId(id).setUser(user).build().toByteArray();
  }

  public static Map.Entry<Long, String> tableAndUser(byte[] bytes) {
    var message = parse(Questions.FragileTable.parser(), bytes);
    return Map.entry(message.getTableId(), message.getUser());
  }
}
