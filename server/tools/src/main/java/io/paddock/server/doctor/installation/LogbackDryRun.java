package io.paddock.server.doctor.installation;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.model.ConfigurationModel;
import ch.qos.logback.classic.model.LoggerContextListenerModel;
import ch.qos.logback.classic.model.PropertiesConfiguratorModel;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.Context;
import ch.qos.logback.core.boolex.PropertyCondition;
import ch.qos.logback.core.helpers.NOPAppender;
import ch.qos.logback.core.joran.JoranConstants;
import ch.qos.logback.core.joran.spi.ElementSelector;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.joran.spi.RuleStore;
import ch.qos.logback.core.joran.spi.SimpleRuleStore;
import ch.qos.logback.core.model.AppenderModel;
import ch.qos.logback.core.model.ComponentModel;
import ch.qos.logback.core.model.ConversionRuleModel;
import ch.qos.logback.core.model.DefineModel;
import ch.qos.logback.core.model.EventEvaluatorModel;
import ch.qos.logback.core.model.ImplicitModel;
import ch.qos.logback.core.model.IncludeModel;
import ch.qos.logback.core.model.InsertFromJNDIModel;
import ch.qos.logback.core.model.Model;
import ch.qos.logback.core.model.ParamModel;
import ch.qos.logback.core.model.PropertyModel;
import ch.qos.logback.core.model.ResourceModel;
import ch.qos.logback.core.model.SequenceNumberGeneratorModel;
import ch.qos.logback.core.model.SerializeModelModel;
import ch.qos.logback.core.model.ShutdownHookModel;
import ch.qos.logback.core.model.SiftModel;
import ch.qos.logback.core.model.StatusListenerModel;
import ch.qos.logback.core.model.conditional.ByPropertiesConditionModel;
import ch.qos.logback.core.model.processor.AppenderModelHandler;
import ch.qos.logback.core.model.processor.DefaultProcessor;
import ch.qos.logback.core.model.processor.DefineModelHandler;
import ch.qos.logback.core.model.processor.ImplicitModelHandler;
import ch.qos.logback.core.model.processor.IncludeModelHandler;
import ch.qos.logback.core.model.processor.ModelHandlerBase;
import ch.qos.logback.core.model.processor.ModelHandlerException;
import ch.qos.logback.core.model.processor.ModelInterpretationContext;
import ch.qos.logback.core.model.processor.NOPModelHandler;
import ch.qos.logback.core.model.processor.PropertyModelHandler;
import ch.qos.logback.core.model.processor.conditional.ByPropertiesConditionModelHandler;
import ch.qos.logback.core.spi.ContextAwarePropertyContainer;
import ch.qos.logback.core.spi.PropertyDefiner;
import io.paddock.server.runtime.ZooKeeperLoggers;
import java.io.File;
import java.net.URL;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Lets Logback apply a {@code logback.xml} to a separate logger context, so that the doctor need not reimplement Logback's rules for
 * variables, includes, conditions and references. It writes no file, fetches no URL and runs none of the operator's classes: each appender
 * is replaced by a stub that discards its output. Used once, by one thread.
 */
final class LogbackDryRun {

    /**
     * The elements that are ignored, because they would have side effects. {@code ConfigurationModel}, for example, would print Logback's
     * status and watch the file.
     */
    private static final List<Class<? extends Model>> NOT_APPLIED = List.of(
            ConfigurationModel.class,
            ConversionRuleModel.class,
            EventEvaluatorModel.class,
            InsertFromJNDIModel.class,
            LoggerContextListenerModel.class,
            ParamModel.class,
            PropertiesConfiguratorModel.class,
            SequenceNumberGeneratorModel.class,
            SerializeModelModel.class,
            ShutdownHookModel.class,
            SiftModel.class,
            StatusListenerModel.class);

    /** Stops the recursion if a file includes itself. */
    private static final int INCLUDES_MAX = 100;

    private final LoggerContext loggers = new LoggerContext();
    private final Configurator configurator = new Configurator();
    private final Function<String, File> resources;
    private final IdentityHashMap<Model, File> includedFiles = new IdentityHashMap<>();
    private final List<Model> unevaluated = new ArrayList<>();
    private final List<String> actionClasses = new ArrayList<>();

    private LogbackDryRun(Function<String, File> resources) {
        this.resources = resources;
    }

    /**
     * Applies the file.
     *
     * @param properties the values that {@code ${name}} would have in the server's JVM
     * @param resources finds a file on the server's class path, or returns null
     * @throws JoranException if the file is unreadable or not XML
     */
    static LogbackDryRun of(File file, Map<String, String> properties, Function<String, File> resources)
            throws JoranException {
        LogbackDryRun run = new LogbackDryRun(resources);
        properties.forEach(run.loggers::putProperty);
        run.configurator.doConfigure(file);
        if (run.interpretation() == null) {
            throw new IllegalArgumentException("it has no <configuration> element");
        }
        ZooKeeperLoggers.install(run.loggers);
        return run;
    }

    /** The loggers as the server would have them, and Logback's status messages. */
    LoggerContext loggers() {
        return loggers;
    }

    /** The file's elements, with those of included files. Logback has marked the elements that it skips. */
    Model elements() {
        return interpretation().getTopModel();
    }

    /** Returns the file that an {@code <include>} has read, or null. */
    File includedFile(Model element) {
        return includedFiles.get(element);
    }

    /** Returns the elements that could change the result, but were skipped because they need the network or one of the operator's classes. */
    List<Model> unevaluated() {
        return List.copyOf(unevaluated);
    }

    /** The classes of the {@code <newRule>} elements, which are not among {@link #elements}. */
    List<String> actionClasses() {
        return List.copyOf(actionClasses);
    }

    boolean hasCreated(String appender) {
        return ((Map<?, ?>) interpretation().getObjectMap().get(JoranConstants.APPENDER_BAG)).containsKey(appender);
    }

    /** Returns the text with its variables substituted. */
    String value(String text) {
        return text == null ? "" : interpretation().subst(text.strip());
    }

    /** Returns an empty string if the element names no class. */
    String className(ComponentModel element) {
        return interpretation().getImport(value(element.getClassName()));
    }

    private ModelInterpretationContext interpretation() {
        return configurator.getModelInterpretationContext();
    }

    private final class Configurator extends JoranConfigurator {
        private final RuleStore rules = new SimpleRuleStore(loggers) {
            @Override
            public void addRule(ElementSelector selector, String actionClass) {
                actionClasses.add(actionClass);
            }
        };

        Configurator() {
            setContext(loggers);
        }

        @Override
        public RuleStore getRuleStore() {
            return rules;
        }

        /** Parses an included file. */
        @Override
        protected JoranConfigurator makeAnotherInstance() {
            return new Configurator();
        }

        @Override
        protected void addModelHandlerAssociations(DefaultProcessor processor) {
            super.addModelHandlerAssociations(processor);
            NOT_APPLIED.forEach(type -> processor.addHandler(type, NOPModelHandler::makeInstance));
            processor.addHandler(IncludeModel.class, (logs, state) -> new LocalInclude(logs));
            processor.addHandler(PropertyModel.class, (logs, state) -> new LocalProperty(logs));
            processor.addHandler(DefineModel.class, (logs, state) -> new BuiltInOnly(new DefineModelHandler(logs)));
            processor.addHandler(
                    ByPropertiesConditionModel.class,
                    (logs, state) -> new BuiltInOnly(new ByPropertiesConditionModelHandler(logs)));
            // A SiftingAppender creates its inner appender later, for each key.
            processor.addHandler(
                    AppenderModel.class,
                    (logs, state) -> state.peekObject() instanceof Appender
                            ? new NOPModelHandler(logs)
                            : new StubAppenderHandler(logs));
            // Apply nested elements only inside a condition or a definer. Inside a stub appender or the context, they
            // could open files.
            processor.addHandler(
                    ImplicitModel.class,
                    (logs, state) -> state.peekObject() instanceof PropertyCondition
                                    || state.peekObject() instanceof PropertyDefiner
                            ? ImplicitModelHandler.makeInstance(logs, state)
                            : new NOPModelHandler(logs));
        }
    }

    private static final class StubAppenderHandler extends AppenderModelHandler<Object> {
        StubAppenderHandler(Context context) {
            super(context);
        }

        @Override
        public void handle(ModelInterpretationContext state, Model element) throws ModelHandlerException {
            AppenderModel appender = (AppenderModel) element;
            String className = appender.getClassName();
            appender.setClassName(NOPAppender.class.getName());
            super.handle(state, appender);
            appender.setClassName(className);
        }
    }

    private final class LocalInclude extends IncludeModelHandler {
        LocalInclude(Context context) {
            super(context);
        }

        @Override
        protected URL getInputURL(ContextAwarePropertyContainer variables, ResourceModel element) {
            URL url = super.getInputURL(variables, element);
            if (url == null) {
                return null;
            }
            boolean isLocal = url.getProtocol().equals("file") && url.getHost().isEmpty();
            if (!isLocal || includedFiles.size() >= INCLUDES_MAX) {
                unevaluated.add(element);
                return null;
            }
            includedFiles.put(element, LoggingCheck.fileOf(url.toString()));
            return url;
        }

        @Override
        protected URL resourceAsURL(String name) {
            File file = resources.apply(name);
            return file == null ? super.resourceAsURL(name) : filePathAsURL(file.getPath());
        }
    }

    /** Sets no system property of this process, and finds resources where the server would. */
    private final class LocalProperty extends PropertyModelHandler {
        LocalProperty(Context context) {
            super(context);
        }

        @Override
        public void handle(ModelInterpretationContext state, Model element) {
            PropertyModel property = (PropertyModel) element;
            property.setScopeStr(withoutSystem(property.getScopeStr()));
            File file = property.getResource() == null ? null : resources.apply(value(property.getResource()));
            if (file != null) {
                property.setResource(null);
                property.setFile(file.getPath());
            }
            super.handle(state, property);
        }
    }

    private static String withoutSystem(String scope) {
        return "system".equalsIgnoreCase(scope) ? "context" : scope;
    }

    /** Evaluates a {@code <define>} or {@code <condition>} only if its class is Logback's. */
    private final class BuiltInOnly extends ModelHandlerBase {
        private final ModelHandlerBase handler;
        private boolean isBuiltIn;

        BuiltInOnly(ModelHandlerBase handler) {
            super(handler.getContext());
            this.handler = handler;
        }

        @Override
        public void handle(ModelInterpretationContext state, Model element) throws ModelHandlerException {
            if (element instanceof DefineModel define) {
                define.setScopeStr(withoutSystem(define.getScopeStr()));
            }
            isBuiltIn = className((ComponentModel) element).startsWith("ch.qos.logback.");
            if (isBuiltIn) {
                handler.handle(state, element);
            } else {
                unevaluated.add(element);
            }
        }

        @Override
        public void postHandle(ModelInterpretationContext state, Model element) throws ModelHandlerException {
            if (isBuiltIn) {
                handler.postHandle(state, element);
            }
        }
    }
}
