import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.MethodOrdererContext;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * {@code ReleaseTestRunner REPORT CLASS...} runs tests for {@code release-tests}. The report has a line for each test, with the
 * URL-encoded fields of {@code Outcome} in {@code verdict.py}. Owned by the main thread.
 */
public final class ReleaseTestRunner implements TestExecutionListener {

    private final List<String> report = new ArrayList<>();

    /** A test that fails as expected can leave shared state behind, such as an open dialog. So it runs last in its class. */
    public static final class ExpectedFailuresLast implements MethodOrderer {
        @Override
        public void orderMethods(MethodOrdererContext context) {
            List<String> failing =
                    List.of(System.getProperty("expectedFailures").split(","));
            String prefix = context.getTestClass().getSimpleName() + "#";
            context.getMethodDescriptors()
                    .sort(Comparator.comparing(
                            test -> failing.contains(prefix + test.getMethod().getName())));
        }
    }

    public static void main(String[] arguments) throws IOException {
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request();
        request.configurationParameter(MethodOrderer.DEFAULT_ORDER_PROPERTY_NAME, ExpectedFailuresLast.class.getName());
        Stream.of(arguments).skip(1).map(DiscoverySelectors::selectClass).forEach(request::selectors);
        ReleaseTestRunner runner = new ReleaseTestRunner();
        LauncherFactory.create().execute(request.build(), runner);
        Files.write(Path.of(arguments[0]), runner.report);
        System.exit(0); // A failed test may have left threads.
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        add("skipped", test, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        StringWriter trace = new StringWriter();
        result.getThrowable().ifPresent(failure -> failure.printStackTrace(new PrintWriter(trace)));
        String status = switch (result.getStatus()) {
            case SUCCESSFUL -> "passed";
            case ABORTED -> "skipped";
            case FAILED -> "failed";
        };
        if (test.isTest() || !status.equals("passed")) {
            add(status, test, trace.toString());
        }
    }

    private void add(String status, TestIdentifier test, String detail) {
        System.out.println(status + " " + name(test));
        report.add(Stream.of(status, name(test), test.getDisplayName(), detail)
                .map(field -> URLEncoder.encode(field, UTF_8))
                .collect(Collectors.joining(" ")));
    }

    private static String name(TestIdentifier test) {
        TestSource source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            return method.getJavaClass().getSimpleName() + "#" + method.getMethodName();
        }
        return source instanceof ClassSource type ? type.getJavaClass().getSimpleName() : test.getDisplayName();
    }
}
