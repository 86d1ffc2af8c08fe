import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.Objects;
import java.util.Scanner;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;

/** What all checks of the lock service share. test/clients/named-checks.ts describes the lines that they read and write. */
abstract class Checks {
  static final int timeoutSeconds = 60;
  private static final Scanner input = new Scanner(System.in);

  interface Action {
    void run() throws Exception;
  }

  /** Runs the methods that are named on stdin, until stdin ends. */
  final void serve() {
    while (input.hasNextLine()) {
      try {
        getClass().getDeclaredMethod(input.nextLine()).invoke(this);
        System.out.println("ok");
      } catch (ReflectiveOperationException failure) {
        var cause = Objects.requireNonNullElse(failure.getCause(), failure);
        cause.printStackTrace();
        System.out.println("failed " + cause.toString().replace('\n', ' '));
      }
    }
    System.exit(0);
  }

  /** Asks the test to act on the members, and waits until it is done. */
  static String ask(String request) {
    System.out.println("ask " + request);
    return input.nextLine();
  }

  static void equal(Object actual, Object expected) {
    if (!Objects.equals(actual, expected)) throw new AssertionError("expected " + expected + ", got " + actual);
  }

  static <T extends Exception> T refused(Class<T> expected, Action action) throws Exception {
    try {
      action.run();
    } catch (Exception failure) {
      if (expected.isInstance(failure)) return expected.cast(failure);
      throw failure;
    }
    throw new AssertionError("expected " + expected.getSimpleName() + ", got success");
  }

  static void until(Callable<?> look, Object expected) throws Exception {
    var endNanos = System.nanoTime() + SECONDS.toNanos(timeoutSeconds);
    var actual = look.call();
    for (; !Objects.equals(actual, expected) && System.nanoTime() < endNanos; actual = look.call()) Thread.sleep(25);
    equal(actual, expected);
  }

  static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    return Objects.requireNonNull(queue.poll(timeoutSeconds, SECONDS), "nothing arrived");
  }

  static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  static String text(byte[] bytes) {
    return new String(bytes, UTF_8);
  }
}
