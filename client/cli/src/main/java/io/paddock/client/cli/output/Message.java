package io.paddock.client.cli.output;

/**
 * A result that is a sentence to people, and a few fields of an object to programs.
 *
 * @param text with its line end; empty if people are told nothing
 */
public record Message(String text, Object json) implements View {

    @Override
    public String text(Style style) {
        return text;
    }
}
