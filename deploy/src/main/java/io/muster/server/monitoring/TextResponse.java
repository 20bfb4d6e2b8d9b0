package io.muster.server.monitoring;

import com.sun.net.httpserver.HttpExchange;
import io.muster.support.Printable;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;

/** An HTTP response with a text body. */
public record TextResponse(int status, String mediaType, String body) {
    private static final int NO_BODY = -1;

    public static TextResponse ok(String mediaType, String body) {
        return new TextResponse(HttpURLConnection.HTTP_OK, mediaType, body);
    }

    /** Plain text, so that a browser never interprets what the message quotes. */
    public static TextResponse error(int status, String message) {
        return new TextResponse(status, "text/plain", Printable.line(message) + "\n");
    }

    public void send(HttpExchange exchange) throws IOException {
        boolean head = exchange.getRequestMethod().equals("HEAD");
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", mediaType + "; charset=utf-8");
        exchange.sendResponseHeaders(status, head ? NO_BODY : bytes.length);
        if (!head) {
            exchange.getResponseBody().write(bytes);
        }
    }
}
