package io.massifdb.distribution.console;

import static io.massifdb.distribution.console.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import org.assertj.core.api.SoftAssertionsProvider.ThrowingRunnable;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.remote.RemoteWebDriver;

/// The machine's own Chromium, headless. It reaches the loopback address and nothing else.
final class Browser implements AutoCloseable {
  static final Dimension WIDE = new Dimension(1440, 1100);
  static final Dimension NARROW = new Dimension(500, 1100);

  private static final Duration REFRESH = Duration.ofMillis(400);
  private static final Path SCREENSHOTS = Path.of("target", "console");

  private final ChromeDriverService service;
  private final RemoteWebDriver driver;

  Browser() throws IOException {
    service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(onPath("chromedriver").orElseThrow())
            .usingAnyFreePort()
            .build();
    service.start();
    try {
      driver = new RemoteWebDriver(service.getUrl(), options(), /* enableTracing= */ false);
    } catch (RuntimeException e) {
      service.stop();
      throw e;
    }
    resize(WIDE);
  }

  static boolean isInstalled() {
    return onPath("chromium").isPresent() && onPath("chromedriver").isPresent();
  }

  private static Optional<File> onPath(String program) {
    return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
        .map(folder -> new File(folder, program))
        .filter(File::canExecute)
        .findFirst();
  }

  private static ChromeOptions options() {
    ChromeOptions options = new ChromeOptions();
    options.setBinary(onPath("chromium").orElseThrow());
    options.addArguments(
        "--headless",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--disable-quic",
        "--no-first-run",
        "--no-proxy-server",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
        "--force-prefers-reduced-motion");
    if (System.getProperty("user.name").equals("root")) {
      // Chromium does not start as root otherwise.
      options.addArguments("--no-sandbox");
    }
    // The secure node's certificate comes from an authority of the test's own.
    options.setAcceptInsecureCerts(true);
    options.setCapability("goog:loggingPrefs", Map.of(LogType.BROWSER, "SEVERE"));
    return options;
  }

  void open(String url) {
    driver.get(url);
  }

  void reload() {
    driver.navigate().refresh();
  }

  void resize(Dimension size) {
    driver.manage().window().setSize(size);
  }

  WebElement find(String selector) {
    return driver.findElement(By.cssSelector(selector));
  }

  List<WebElement> findAll(String selector) {
    return driver.findElements(By.cssSelector(selector));
  }

  WebElement focused() {
    return driver.switchTo().activeElement();
  }

  /// Waits until the first element that matches shows all these texts.
  void shows(String selector, String... texts) throws Exception {
    soon(() -> assertThat(find(selector).getText()).as(selector).contains(texts));
  }

  /// As [Eventually#eventually], without the seconds until the page's next refresh.
  void soon(ThrowingRunnable step) throws Exception {
    long[] refreshed = {System.nanoTime()};
    eventually(() -> {
      if (System.nanoTime() - refreshed[0] > REFRESH.toNanos()) {
        refreshed[0] = System.nanoTime();
        evaluate("document.dispatchEvent(new Event('visibilitychange'))");
      }
      step.run();
    });
  }

  void click(String selector) throws Exception {
    eventually(() -> find(selector).click());
  }

  /// Clicks the button or link with this text or label.
  void press(String name) throws Exception {
    By named =
        By.xpath("(//button|//a)[normalize-space()='%1$s' or @aria-label='%1$s']".formatted(name));
    soon(() -> driver.findElement(named).click());
  }

  /// Types into whatever has the focus.
  void type(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  Object evaluate(String expression) {
    return driver.executeScript("return " + expression);
  }

  /// Since the last call: uncaught exceptions, refused or missing resources, failed requests.
  List<String> errors() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .filter(entry -> entry.getLevel().equals(Level.SEVERE))
        .map(LogEntry::getMessage)
        .toList();
  }

  /// Leaves a picture in `target/console` for people to look at.
  void screenshot(String name) throws IOException {
    Files.createDirectories(SCREENSHOTS);
    Files.write(SCREENSHOTS.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
  }

  @Override
  public void close() {
    try {
      driver.quit();
    } finally {
      service.stop();
    }
  }
}
