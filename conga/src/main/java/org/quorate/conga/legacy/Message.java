package org.quorate.conga.legacy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.xml.stream.XMLStreamException;
import org.quorate.config.edit.ClusterEdit;
import tools.jackson.core.JacksonException;
import tools.jackson.dataformat.xml.XmlMapper;
import tools.jackson.dataformat.xml.XmlReadFeature;

/** A request of ricci 1.0, bound by Jackson. Repeated elements have methods, because different ones may alternate. */
final class Message {
    private static final XmlMapper MAPPER = XmlMapper.builder().disable(XmlReadFeature.PROCESS_XSI_NIL).build();

    @JsonProperty
    String version = "";
    @JsonProperty
    String function = "";
    @JsonProperty
    String password = "";
    @JsonProperty
    String async = "";
    @JsonProperty("batch_id")
    String batchId = "";
    @JsonProperty
    private BatchElement batch;
    private String rootName;
    private byte[] source;

    static final class BatchElement {
        private final List<ModuleElement> modules = new ArrayList<>();

        @JsonSetter(value = "module", nulls = Nulls.FAIL)
        void add(ModuleElement module) {
            modules.add(module);
        }
    }

    static final class ModuleElement {
        @JsonProperty
        String name = "";
        @JsonSetter(nulls = Nulls.FAIL)
        RequestElement request = new RequestElement();
    }

    static final class RequestElement {
        @JsonProperty
        String sequence = "";
        @JsonSetter(value = "function_call", nulls = Nulls.FAIL)
        Named call = new Named();
    }

    /** A function call with its variables, a variable with its entries, or an entry. */
    static final class Named {
        @JsonProperty
        String name = "";
        @JsonProperty
        String value = "";
        private final List<Named> children = new ArrayList<>();

        @JsonSetter(value = "var", nulls = Nulls.FAIL)
        @JsonAlias({"service", "set", "rpm", "listentry"})
        void add(Named child) {
            children.add(child);
        }

        List<String> values() {
            return value.isEmpty() ? children.stream().map(one -> one.name.isEmpty() ? one.value : one.name).toList()
                    : List.of(value);
        }
    }

    /** Empty if the document is malformed or has a DTD. */
    static Optional<Message> read(byte[] bytes) {
        try {
            var reader = MAPPER.tokenStreamFactory().getXMLInputFactory()
                    .createXMLStreamReader(new ByteArrayInputStream(bytes));
            reader.nextTag();
            String rootName = reader.getLocalName();
            var message = Objects.requireNonNullElseGet(MAPPER.readValue(reader, Message.class), Message::new);
            message.rootName = rootName;
            message.source = bytes;
            return Optional.of(message);
        } catch (IOException | JacksonException | XMLStreamException malformed) {
            return Optional.empty();
        }
    }

    boolean isRicci() {
        return rootName.equals("ricci");
    }

    /** The calls of the batch, if there is one. */
    Optional<List<Call>> calls() {
        return Optional.ofNullable(batch).map(all -> IntStream.range(0, all.modules.size()).mapToObj(this::call)
                .toList());
    }

    private Call call(int index) {
        var module = batch.modules.get(index);
        var variables = new TreeMap<String, List<String>>();
        module.request.call.children.forEach(variable -> variables.put(variable.name, variable.values()));
        variables.computeIfPresent(Call.CLUSTER_CONF, (_, _) -> clusterConf(index));
        return new Call(module.name, module.request.sequence, module.request.call.name, variables);
    }

    /** Cut from the text, because binding would lose its comments and order. */
    private List<String> clusterConf(int module) {
        return ClusterEdit.of(source).stream().flatMap(text -> {
            var found = text.root().children("batch").flatMap(one -> one.children("module")).skip(module).limit(1);
            for (String step : List.of("request", "function_call", "var", "cluster")) {
                found = found.flatMap(one -> one.children(step));
            }
            return found.map(text::textOf);
        }).toList();
    }
}
