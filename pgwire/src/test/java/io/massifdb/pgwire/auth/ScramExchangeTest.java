package io.massifdb.pgwire.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class ScramExchangeTest {
  /// The example of RFC 7677, section 3.
  private static final byte[] SALT = Base64.getDecoder().decode("W22ZaJ0SNY7soEsUEjb6gQ==");

  private static final String CLIENT_FIRST = "n,,n=user,r=rOprNGfwEbeRWgbNEkqO";
  private static final String SERVER_NONCE = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
  private static final String CLIENT_FINAL =
      "c=biws,r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,"
          + "p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=";

  private final ScramVerifier verifier = ScramVerifier.of("pencil", SALT);

  @Test
  void theExampleOfTheRfcIsReproduced() {
    ScramExchange exchange = new ScramExchange(verifier, true, SERVER_NONCE, null);
    assertThat(exchange.first(ScramExchange.MECHANISM, CLIENT_FIRST))
        .isEqualTo(
            "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,"
                + "s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096");
    assertThat(exchange.last(CLIENT_FINAL))
        .contains("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
  }

  @Test
  void aWrongPasswordAndAnUnknownUserFailAlike() {
    ScramExchange wrong =
        new ScramExchange(ScramVerifier.of("pencils", SALT), true, SERVER_NONCE, null);
    wrong.first(ScramExchange.MECHANISM, CLIENT_FIRST);
    ScramExchange unknown = new ScramExchange(verifier, false, SERVER_NONCE, null);
    unknown.first(ScramExchange.MECHANISM, CLIENT_FIRST);
    for (ScramExchange exchange : new ScramExchange[] {wrong, unknown}) {
      assertThat(exchange.last(CLIENT_FINAL)).isEmpty();
    }
  }

  @Test
  void malformedMessagesAreViolations() {
    for (String text : new String[] {"", "n,,", "p=tls-unique,,n=u,r=x", "n,,r", "x,y,z"}) {
      assertThatThrownBy(() ->
              new ScramExchange(verifier, true, SERVER_NONCE, null)
                  .first(ScramExchange.MECHANISM, text))
          .isInstanceOf(SqlException.class)
          .hasMessage("malformed SCRAM message");
    }
  }

  @Test
  void aRemovedOfferOfChannelBindingIsNoticed() {
    ScramExchange exchange = new ScramExchange(verifier, true, SERVER_NONCE, new byte[] {1});
    assertThatThrownBy(() -> exchange.first(ScramExchange.MECHANISM, "y,,n=,r=x"))
        .hasMessage("SCRAM channel binding negotiation error");
  }

  @Test
  void theBindingOfAnotherCertificateIsRefused() {
    String header = "p=tls-server-end-point,,";
    ScramExchange exchange = new ScramExchange(verifier, true, SERVER_NONCE, new byte[] {'a'});
    exchange.first(ScramExchange.BOUND_MECHANISM, CLIENT_FIRST.replace("n,,", header));
    String other = Base64.getEncoder().encodeToString((header + "b").getBytes(UTF_8));
    assertThatThrownBy(() -> exchange.last(CLIENT_FINAL.replace("biws", other)))
        .hasMessage("SCRAM channel binding check failed");
  }

  /// The examples of RFC 4013, and passwords that break its rules and stay as they are.
  @Test
  void passwordsArePreparedAsPostgresDoes() {
    assertThat(SaslPrep.prepare("I\u00adX")).isEqualTo("IX");
    assertThat(SaslPrep.prepare("\u2168")).isEqualTo("IX");
    assertThat(SaslPrep.prepare("a\u1680b")).isEqualTo("a b");
    for (String kept : new String[] {"½😀", "½\u0007", "\u0627½", "\u00ad"}) {
      assertThat(SaslPrep.prepare(kept)).isEqualTo(kept);
    }
  }

  @Test
  void aVerifierOfTheNfkcFormStillMatches() {
    String stored = Passwords.verifier("1\u20442😀", SALT);
    assertThat(Passwords.matches(stored, "user", "½😀")).isTrue();
    assertThat(Passwords.matches(stored, "user", "½")).isFalse();
    assertThat(Passwords.matches(null, "user", "")).isFalse();
  }

  @Test
  void aMalformedVerifierIsAPassword() {
    for (String text :
        new String[] {
          "SCRAM-SHA-256$4096:YQ==$YQ==:YQ==",
          "SCRAM-SHA-256$99999999999:YQ==$YQ==:YQ==",
          "SCRAM-SHA-256$1:=$=:="
        }) {
      assertThat(Passwords.matches(Passwords.verifier(text, SALT), "user", text)).isTrue();
    }
  }

  @Test
  void verifiersHavePostgresTextForm() {
    String text = Passwords.verifier("pencil", SALT);
    assertThat(text).startsWith("SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ==$");
    assertThat(Passwords.verifier(text, new byte[16])).isEqualTo(text);
    ScramVerifier parsed = ScramVerifier.parse(text).orElseThrow();
    assertThat(parsed.storedKey()).isEqualTo(verifier.storedKey());
    assertThat("pencil".getBytes(UTF_8)).isNotEqualTo(parsed.storedKey());
  }
}
