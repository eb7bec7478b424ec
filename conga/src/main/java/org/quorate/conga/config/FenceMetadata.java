package org.quorate.conga.config;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.xml.XmlMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The parts of a fence agent's metadata that a form needs, bound by Jackson. */
public final class FenceMetadata {
    private static final XmlMapper MAPPER = XmlMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .defaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.SKIP)).build();

    String description = "";
    @JsonProperty
    List<Parameter> parameters = List.of();

    static final class Parameter {
        @JsonProperty
        String name = "";
        @JsonProperty
        String required = "";
        @JsonProperty
        String deprecated = "";
        @JsonProperty
        String obsoletes = "";
        @JsonProperty
        Content content = new Content();
        String description = "";

        @JsonSetter
        void shortdesc(JsonNode text) {
            description = first(description, text);
        }
    }

    static final class Content {
        @JsonProperty
        String type = "string";
        @JsonProperty("default")
        String preset = "";
        final List<String> choices = new ArrayList<>();

        @JsonSetter
        void option(JsonNode option) {
            choices.add(option.path("value").asText());
        }
    }

    private FenceMetadata() {}

    /** Binds the XML; empty if it has another structure. */
    public static Optional<FenceMetadata> parse(String xml) {
        try {
            return Optional.of(MAPPER.readValue(xml, FenceMetadata.class));
        } catch (JsonProcessingException unusable) {
            return Optional.empty();
        }
    }

    @JsonSetter
    void shortdesc(JsonNode text) {
        description = first(description, text);
    }

    /** A description is an attribute, or an element that may be repeated for each language. */
    private static String first(String known, JsonNode text) {
        return known.isEmpty() ? (text.isObject() ? text.path("") : text).asText().strip() : known;
    }
}
