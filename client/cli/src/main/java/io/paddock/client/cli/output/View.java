package io.paddock.client.cli.output;

/** A result that can be shown in each form. */
public interface View {

    /** With the line end. Without colours it is what scripts parse. */
    String text(Style style);

    /** The value that {@link Json} writes: {@link Fields} or a list. Binding a record would add a tenth to the time of a short command. */
    Object json();
}
