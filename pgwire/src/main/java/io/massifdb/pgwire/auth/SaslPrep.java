package io.massifdb.pgwire.auth;

import com.ongres.stringprep.Tables;
import java.text.Normalizer;
import java.util.Arrays;

/// SASLprep (RFC 4013) as PostgreSQL and libpq apply it: they look for prohibited characters before
/// normalising, and use a password that breaks the rules unchanged.
final class SaslPrep {
  private SaslPrep() {}

  static String prepare(String password) {
    int[] mapped =
        password
            .codePoints()
            .map(point -> Tables.prohibitionNonAsciiSpace(point) ? ' ' : point)
            .filter(point -> !Tables.mapToNothing(point))
            .toArray();
    if (mapped.length == 0
        || Arrays.stream(mapped).anyMatch(SaslPrep::isProhibited)
        || mixesDirections(mapped)) {
      return password;
    }
    return Normalizer.normalize(new String(mapped, 0, mapped.length), Normalizer.Form.NFKC);
  }

  private static boolean isProhibited(int point) {
    return Tables.unassignedCodePoints(point)
        || Tables.prohibitionAsciiControl(point)
        || Tables.prohibitionNonAsciiControl(point)
        || Tables.prohibitionPrivateUse(point)
        || Tables.prohibitionNonCharacterCodePoints(point)
        || Tables.prohibitionSurrogateCodes(point)
        || Tables.prohibitionInappropriatePlainText(point)
        || Tables.prohibitionInappropriateCanonicalRepresentation(point)
        || Tables.prohibitionChangeDisplayProperties(point)
        || Tables.prohibitionTaggingCharacters(point);
  }

  private static boolean mixesDirections(int[] points) {
    return Arrays.stream(points).anyMatch(Tables::bidirectionalPropertyRorAL)
        && (Arrays.stream(points).anyMatch(Tables::bidirectionalPropertyL)
            || !Tables.bidirectionalPropertyRorAL(points[0])
            || !Tables.bidirectionalPropertyRorAL(points[points.length - 1]));
  }
}
