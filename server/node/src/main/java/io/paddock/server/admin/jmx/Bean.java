package io.paddock.server.admin.jmx;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.InvalidAttributeValueException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanException;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.ReflectionException;

/**
 * An MBean that stores no values: each read of an attribute calls a supplier. Its creator adds all attributes before
 * registering it. After that it does not change, and any thread may use it.
 */
final class Bean implements DynamicMBean {

    /** Formats a time like {@code Mon Dec 21 14:04:16 UTC 2026}, in every locale. */
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss zzz yyyy", Locale.US)
            .withZone(ZoneId.systemDefault());

    private record Value(MBeanAttributeInfo info, Supplier<?> value) {}

    private record Operation(MBeanOperationInfo info, Supplier<?> code) {}

    private final String className;
    private final Map<String, Value> attributes = new LinkedHashMap<>();
    private final Map<String, Consumer<Object>> setters = new HashMap<>();
    private final Map<String, Operation> operations = new LinkedHashMap<>();

    /** @param className the class name to report, relative to {@code org.apache.zookeeper.server}; some programs look for it */
    Bean(String className) {
        this.className = "org.apache.zookeeper.server." + className;
    }

    Bean text(String name, Supplier<String> value) {
        return attribute(name, String.class.getName(), false, value);
    }

    /** @param wallMs milliseconds since 1970 */
    Bean time(String name, LongSupplier wallMs) {
        return text(name, () -> TIME.format(Instant.ofEpochMilli(wallMs.getAsLong())));
    }

    Bean texts(String name, Supplier<String[]> value) {
        return attribute(name, String[].class.getName(), false, value);
    }

    Bean int32(String name, IntSupplier value) {
        return attribute(name, "int", false, value::getAsInt);
    }

    Bean int64(String name, LongSupplier value) {
        return attribute(name, "long", false, value::getAsLong);
    }

    Bean real(String name, DoubleSupplier value) {
        return attribute(name, "double", false, value::getAsDouble);
    }

    Bean flag(String name, BooleanSupplier value) {
        return attribute(name, "boolean", false, value::getAsBoolean);
    }

    /** Adds a flag whose getter in ZooKeeper starts with {@code is}. The attribute's metadata reports that. */
    Bean isFlag(String name, BooleanSupplier value) {
        return attribute(name, "boolean", true, value::getAsBoolean);
    }

    private Bean attribute(String name, String type, boolean is, Supplier<?> value) {
        attributes.put(name, new Value(new MBeanAttributeInfo(name, type, name, true, false, is), value));
        return this;
    }

    /** Makes an existing attribute writable. The setter rejects a value by throwing {@link IllegalArgumentException}. */
    Bean writable(String name, Consumer<Object> setter) {
        Value read = attributes.get(name);
        MBeanAttributeInfo info = new MBeanAttributeInfo(
                name, read.info().getType(), name, true, true, read.info().isIs());
        attributes.put(name, new Value(info, read.value()));
        setters.put(name, setter);
        return this;
    }

    /** Adds an operation that has no parameters and no result. */
    Bean action(String name, Runnable action) {
        return operation(name, "void", () -> {
            action.run();
            return null;
        });
    }

    /** @param type the return type, in the format of {@link Class#getName} */
    Bean operation(String name, String type, Supplier<?> operation) {
        MBeanParameterInfo[] none = {};
        operations.put(
                name,
                new Operation(new MBeanOperationInfo(name, name, none, type, MBeanOperationInfo.UNKNOWN), operation));
        return this;
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        Value attribute = attributes.get(name);
        if (attribute == null) {
            throw new AttributeNotFoundException("No such attribute: " + name);
        }
        return attribute.value().get();
    }

    /** Omits the attributes that cannot be read, as the interface requires. */
    @Override
    public AttributeList getAttributes(String[] names) {
        AttributeList values = new AttributeList();
        for (String name : names) {
            Value attribute = attributes.get(name);
            if (attribute != null) {
                try {
                    values.add(new Attribute(name, attribute.value().get()));
                } catch (IllegalStateException unavailable) {
                    // The server is too busy, or is no longer serving.
                }
            }
        }
        return values;
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException, InvalidAttributeValueException {
        String name = attribute.getName();
        Consumer<Object> setter = setters.get(name);
        if (setter == null) {
            throw new AttributeNotFoundException(
                    attributes.containsKey(name)
                            ? name + " cannot be set while the server runs: see JMX in docs/operations/monitoring.md"
                            : "No such attribute: " + name);
        }
        try {
            setter.accept(attribute.getValue());
        } catch (IllegalArgumentException refused) {
            throw new InvalidAttributeValueException(refused.getMessage());
        }
    }

    @Override
    public AttributeList setAttributes(AttributeList wanted) {
        AttributeList set = new AttributeList();
        for (Attribute attribute : wanted.asList()) {
            try {
                setAttribute(attribute);
                set.add(new Attribute(attribute.getName(), getAttribute(attribute.getName())));
            } catch (AttributeNotFoundException | InvalidAttributeValueException refused) {
                // The interface reports a failure by omitting the attribute from the result.
            }
        }
        return set;
    }

    @Override
    public Object invoke(String name, Object[] arguments, String[] signature)
            throws MBeanException, ReflectionException {
        Operation operation = operations.get(name);
        boolean withParameters = signature != null && signature.length > 0;
        if (operation == null || withParameters) {
            throw new ReflectionException(new NoSuchMethodException(name), "No such operation: " + name);
        }
        return operation.code().get();
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        List<MBeanAttributeInfo> readable = new ArrayList<>();
        attributes.values().forEach(attribute -> readable.add(attribute.info()));
        List<MBeanOperationInfo> callable = new ArrayList<>();
        operations.values().forEach(operation -> callable.add(operation.info()));
        return new MBeanInfo(
                className,
                className,
                readable.toArray(MBeanAttributeInfo[]::new),
                null,
                callable.toArray(MBeanOperationInfo[]::new),
                null);
    }
}
