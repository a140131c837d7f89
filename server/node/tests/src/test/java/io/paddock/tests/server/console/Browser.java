package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Http;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A headless Chromium, controlled through the DevTools protocol. Owned by the test that closes it. */
final class Browser implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> PROGRAMS =
            List.of("/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome");

    private final Process process;
    private final WebSocket socket;
    private final AtomicInteger numbers = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();
    private final Semaphore prompts = new Semaphore(0);
    private final List<String> complaints = new ArrayList<>();

    static boolean isInstalled() {
        return PROGRAMS.stream().anyMatch(program -> Files.isExecutable(Path.of(program)));
    }

    /** @param profile a folder for what it keeps; its parent is the home directory, with the certificates */
    Browser(Path profile) throws IOException, InterruptedException {
        String program = PROGRAMS.stream()
                .filter(one -> Files.isExecutable(Path.of(one)))
                .findFirst()
                .orElseThrow();
        List<String> command = new ArrayList<>(List.of(
                program,
                "--headless=new",
                "--disable-quic",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--no-first-run",
                "--no-proxy-server",
                "--host-resolver-rules=MAP rebound.example 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile,
                "about:blank"));
        if (System.getProperty("user.name").equals("root")) {
            command.add(1, "--no-sandbox"); // For root it does not start with one.
        }
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("HOME", profile.getParent().toString());
        process = builder.redirectErrorStream(true)
                .redirectOutput(profile.resolveSibling("browser.log").toFile())
                .start();
        int port = Eventually.eventually(
                LIMIT,
                () -> Integer.parseInt(Files.readAllLines(profile.resolve("DevToolsActivePort"))
                        .get(0)));
        URI tab = Eventually.eventually(LIMIT, () -> tab(port));
        socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(tab, new Listener())
                .join();
        call("Page.enable", Map.of());
        call("Runtime.enable", Map.of());
        call("Log.enable", Map.of());
    }

    private static URI tab(int port) throws IOException, InterruptedException {
        String tabs = Http.get("http://127.0.0.1:" + port + "/json/list").body();
        for (JsonNode one : JSON.readTree(tabs)) {
            if (one.get("type").asText().equals("page")) {
                return URI.create(one.get("webSocketDebuggerUrl").asText());
            }
        }
        throw new IOException("the browser has no page yet");
    }

    /** Reassembles messages, and completes the pending calls with their responses. */
    private final class Listener implements WebSocket.Listener {

        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                take(text.toString());
                text.setLength(0);
            }
            from.request(1);
            return null;
        }

        private void take(String message) {
            try {
                JsonNode fields = JSON.readTree(message);
                String method = fields.path("method").asText();
                if (fields.has("id")) {
                    answers.remove(fields.get("id").asInt()).complete(fields);
                } else if (method.equals("Page.javascriptDialogOpening")) {
                    prompts.release();
                } else if (method.equals("Runtime.exceptionThrown")
                        || (method.equals("Log.entryAdded") && isComplaint(fields.at("/params/entry")))) {
                    synchronized (complaints) {
                        complaints.add(fields.get("params").toString());
                    }
                }
            } catch (IOException malformed) {
                throw new IllegalStateException("the browser sent no JSON", malformed);
            }
        }
    }

    /** That a question was refused is no error of the page. */
    private static boolean isComplaint(JsonNode entry) {
        return entry.get("level").asText().equals("error")
                && !entry.get("source").asText().equals("network");
    }

    private JsonNode call(String method, Map<String, ?> parameters) {
        int number = numbers.incrementAndGet();
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        answers.put(number, answer);
        ObjectNode message = JSON.createObjectNode().put("id", number).put("method", method);
        message.set("params", JSON.valueToTree(parameters));
        socket.sendText(message.toString(), true).join();
        return answer.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }

    void open(String url) {
        call("Page.navigate", Map.of("url", url));
    }

    void size(int width, int height) {
        call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
    }

    void dark(boolean dark) {
        Map<String, String> feature = Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light");
        call("Emulation.setEmulatedMedia", Map.of("features", List.of(feature)));
    }

    /** An empty name restores the machine's zone. */
    void timeZone(String name) {
        call("Emulation.setTimezoneOverride", Map.of("timezoneId", name));
    }

    /** The value of a JavaScript expression, as text. What it promises is waited for. */
    String value(String expression) {
        JsonNode answer = call(
                "Runtime.evaluate",
                Map.of("expression", expression, "returnByValue", true, "awaitPromise", true, "userGesture", true));
        if (answer.at("/result").has("exceptionDetails")) {
            throw new AssertionError(expression + ": " + answer.at("/result/exceptionDetails"));
        }
        return answer.at("/result/result/value").asText();
    }

    /** Types into what has the focus. */
    void type(String text) {
        call("Input.insertText", Map.of("text", text));
    }

    void press(String key) {
        int code = Map.of("Enter", 13, "ArrowDown", 40, "ArrowRight", 39, "ArrowLeft", 37, "End", 35, "Escape", 27)
                .get(key);
        String text = key.equals("Enter") ? "\r" : "";
        for (String type : List.of("keyDown", "keyUp")) {
            call(
                    "Input.dispatchKeyEvent",
                    Map.of("type", type, "key", key, "code", key, "windowsVirtualKeyCode", code, "text", text));
        }
    }

    /** Waits until the value of the expression contains the text. */
    void sees(String expression, String text) {
        sees(expression, text, LIMIT);
    }

    void sees(String expression, String text, Duration limit) {
        Eventually.eventually(limit, () -> assertThat(value(expression)).contains(text));
    }

    /** Waits for an element with this text, and clicks it. */
    void click(String selector, String text) {
        String find =
                "[...document.querySelectorAll('" + selector + "')].find(e => e.textContent.includes('" + text + "'))";
        sees("Boolean(" + find + ")", "true");
        value(find + ".click()");
    }

    /** Replaces the text of a field, and leaves the focus there. */
    void fill(String selector, String text) {
        sees("Boolean(document.querySelector('" + selector + "'))", "true");
        value("document.querySelector('" + selector + "').focus(); document.activeElement.select()");
        type(text);
    }

    /** Logs in as ann, unless the page is logged in. */
    void logIn() {
        if (value("document.getElementById('login').textContent").equals("Log in")) {
            click("button", "Log in to edit");
            enterPassword("ann");
            sees("document.getElementById('login').textContent", "ann");
        }
    }

    /** Submits the login dialog, with the password "secret". */
    void enterPassword(String user) {
        fill("dialog [name=user]", user);
        fill("dialog [name=password]", "secret");
        press("Enter");
    }

    /** Waits until the browser asks whether to leave the page, and answers. */
    void answerPrompt(boolean leave) throws InterruptedException {
        assertThat(prompts.tryAcquire(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .as("the browser asks")
                .isTrue();
        call("Page.handleJavaScriptDialog", Map.of("accept", leave));
    }

    /** Saves a screenshot if {@code -Dconsole.pictures=DIRECTORY} is set. */
    void picture(String name) throws IOException {
        String pictures = System.getProperty("console.pictures");
        if (pictures != null) {
            screenshot(Files.createDirectories(Path.of(pictures)).resolve(name + ".png"));
        }
    }

    void downloadTo(Path folder) {
        call("Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", folder.toString()));
    }

    void chooseFile(Path file) {
        String input = call("Runtime.evaluate", Map.of("expression", "document.querySelector('[type=file]')"))
                .at("/result/result/objectId")
                .asText();
        call("DOM.setFileInputFiles", Map.of("objectId", input, "files", List.of(file.toString())));
    }

    /** Imports a file, and returns the text of the dialog once it has a report or an error. */
    String importFile(Path file, String destination) {
        String dialog = "document.querySelector('dialog').innerText";
        click(".node button", "Import");
        chooseFile(file);
        sees("/Line|exported from|not an export|The file/.test(" + dialog + ")", "true");
        fill("dialog [name=path]", destination);
        press("Enter");
        sees("Boolean(document.querySelector('#report, dialog form > p.problem:not(:empty)'))", "true");
        String text = value(dialog);
        press("Escape");
        sees("String(document.querySelector('dialog'))", "null");
        return text;
    }

    void screenshot(Path file) throws IOException {
        JsonNode answer = call("Page.captureScreenshot", Map.of("format", "png"));
        Files.write(file, Base64.getDecoder().decode(answer.at("/result/data").asText()));
    }

    /** Errors of programs and refusals of the browser so far. */
    List<String> complaints() {
        synchronized (complaints) {
            return List.copyOf(complaints);
        }
    }

    @Override
    public void close() {
        List<ProcessHandle> all = processes();
        call("Browser.close", Map.of());
        awaitExit(all);
    }

    /** Also ends a browser that no longer responds. */
    void kill() {
        List<ProcessHandle> all = processes();
        all.forEach(ProcessHandle::destroyForcibly);
        awaitExit(all);
    }

    private List<ProcessHandle> processes() {
        List<ProcessHandle> all = new ArrayList<>(List.of(process.toHandle()));
        all.addAll(process.descendants().toList());
        return all;
    }

    private static void awaitExit(List<ProcessHandle> all) {
        for (ProcessHandle one : all) { // They write into the profile until then.
            one.onExit().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
        }
    }
}
