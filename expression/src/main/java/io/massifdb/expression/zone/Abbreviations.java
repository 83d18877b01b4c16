package io.massifdb.expression.zone;

import java.time.ZoneId;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The time zone abbreviations that input may use: PostgreSQL's default set.
public final class Abbreviations {
  /// Each line has minutes east of Greenwich, or the region whose offset applies, and then the
  /// abbreviations that mean it.
  private static final String TABLE =
      """
      -600 HST TAHT
      -570 MART
      -540 AKST GAMT
      -480 AKDT PST
      -420 MST PDT
      -360 CST GALT MDT
      -300 ACT CDT COT EST PET
      -240 AMT AST BOT EDT
      -210 NFT NST
      -180 ADT BRA BRT CLST GFT PMST PYST UYT WGT
      -150 NDT
      -120 BRST FNT PMDT UYST WGST
      -60 AZOT EGT FNST
      0 AZOST EGST GMT UCT UT UTC WET Z ZULU
      60 BST CET MET MEZ WAT WETDST
      120 BDST CEST CETDST EET IST MEST MESZ METDST SAST
      180 EAT EEST EETDST FET IDT
      210 IRT
      240 MSD MUT RET SCT
      270 AFT
      300 MUST MVT PKT TFT TJT UZT
      345 NPT
      360 ALMT BDT BTT KGST PKST UZST XJT YEKST
      390 MMT
      420 ALMST CXT ICT WAST
      480 AWST BNT BORT CCT HKT MYT PHT WADT
      525 ACWST
      540 AWSST JAYT JST KST PWT ULAST WDT
      570 ACST CAST
      600 AEST CHUT DDUT KDT LIGT MPT PGT TRUT YAPT
      630 ACDT ACSST CADT LHST SADT
      660 AEDT AESST PONT VUT
      720 FJT GILT MHT NZST NZT TVT WAKT WFT
      765 CHAST
      780 FJST NZDT TOT
      825 CHADT
      America/Argentina/Buenos_Aires ARST ART
      America/Asuncion PYT
      America/Caracas VET
      America/Guyana GYT
      America/Santiago CLT
      Antarctica/Davis DAVT
      Antarctica/Mawson MAWT
      Asia/Anadyr ANAST ANAT
      Asia/Ashgabat TMT
      Asia/Baku AZST AZT
      Asia/Bishkek KGT
      Asia/Colombo LKT
      Asia/Irkutsk IRKST IRKT
      Asia/Kamchatka PETST PETT
      Asia/Krasnoyarsk KRAST KRAT
      Asia/Magadan MAGST MAGT
      Asia/Novosibirsk NOVST NOVT
      Asia/Omsk OMSST OMST
      Asia/Singapore SGT
      Asia/Tbilisi GEST GET
      Asia/Ulaanbaatar ULAT
      Asia/Vladivostok VLAST VLAT
      Asia/Yakutsk YAKST YAKT
      Asia/Yekaterinburg YEKT
      Asia/Yerevan AMST
      Atlantic/Stanley FKST FKT
      Australia/Lord_Howe LHDT
      Europe/Volgograd VOLT
      Indian/Chagos IOT
      Pacific/Easter EASST EAST
      Pacific/Fakaofo TKT
      Pacific/Kiritimati LINT
      Pacific/Kosrae KOST
      Pacific/Niue NUT
      Pacific/Rarotonga CKT
      """;

  /// Those with a constant offset that mean daylight saving time.
  private static final Set<String> SUMMER =
      Set.of(
          """
          ACDT ACSST ADT AEDT AESST AKDT ALMST AWSST AZOST BDST BRST BST CADT CDT CEST CETDST \
          CHADT CLST EDT EEST EETDST EGST FJST FNST IDT KDT KGST MDT MEST MESZ METDST MSD MUST NDT \
          NZDT PDT PKST PMDT PYST SADT ULAST UYST UZST WADT WDT WETDST WGST YEKST\
          """
              .split(" "));

  private static final Map<String, Zone> ZONES = zones();

  private Abbreviations() {}

  /// The zone of this abbreviation, in any case.
  public static @Nullable Zone find(String abbreviation) {
    return ZONES.get(abbreviation);
  }

  public static Map<String, Zone> all() {
    return Collections.unmodifiableMap(ZONES);
  }

  public static boolean isSummer(String abbreviation) {
    return SUMMER.contains(abbreviation);
  }

  private static Map<String, Zone> zones() {
    Map<String, Zone> zones = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    zones.put("MSK", new MoscowStandardTime());
    for (String line : TABLE.split("\n")) {
      String[] words = line.split(" ");
      for (int i = 1; i < words.length; i++) {
        zones.put(
            words[i],
            words[0].contains("/")
                ? new RegionZone(ZoneId.of(words[0]))
                : new FixedZone(Integer.parseInt(words[0]) * 60, words[i]));
      }
    }
    return zones;
  }
}
