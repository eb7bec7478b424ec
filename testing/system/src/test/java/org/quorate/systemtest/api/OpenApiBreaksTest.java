package org.quorate.systemtest.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Tag("system")
@Tag("api")
class OpenApiBreaksTest {
    private static final String DOCUMENT = """
            {'paths': {
               '/nodes': {
                 'get': {'security': [], 'summary': 'All nodes',
                   'parameters': [{'name': 'from', 'in': 'query', 'required': false, 'schema': {'type': 'string'}}],
                   'responses': {'200': {'content': {'text/csv': {'schema': {'$ref': '#/components/schemas/Node'}}}},
                     '404': {}}},
                 'post': {'security': [{'token': []}, {'session': []}], 'operationId': 'order',
                   'requestBody': {'content': {'text/json': {'schema': {'$ref': '#/components/schemas/Order'}}}}}}},
             'components': {'securitySchemes': {'token': {'scheme': 'bearer'}}, 'schemas': {
               'Node': {'type': 'object', 'required': ['names'], 'properties': {
                 'names': {'type': 'array', 'items': {'type': 'string'}},
                 'role': {'type': 'string', 'enum': ['master', 'replica']},
                 'id': {'type': 'integer', 'format': 'int64'},
                 'scores': {'type': 'object', 'additionalProperties': {'type': 'number'}},
                 'peer': {'$ref': '#/components/schemas/Node'}}},
               'Order': {'type': 'object', 'required': ['action'], 'properties': {
                 'action': {'type': 'string', 'enum': ['start', 'stop']},
                 'node': {'type': 'string'}}}}}}
            """;
    private static final ObjectMapper JSON = new ObjectMapper();

    static List<Change> changes() throws IOException {
        return Change.readAll("openapi-changes.txt");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changes")
    void reportsBreaksAndNothingElse(Change change) throws IOException {
        assertThat(DOCUMENT).contains(change.before());

        change.assertReportedIn(
                OpenApiBreaks.between(parse(DOCUMENT), parse(DOCUMENT.replace(change.before(), change.after()))));
    }

    @Test
    void aSchemaMayBeRenamedIfItsOldNameStaysAsAnAlias() throws IOException {
        String renamed = DOCUMENT.replace("Node", "Member")
                .replace("'Order': {", "'Node': {'$ref': '#/components/schemas/Member'}, 'Order': {");

        assertThat(OpenApiBreaks.between(parse(DOCUMENT), parse(renamed))).isEmpty();
        assertThat(OpenApiBreaks.between(parse(DOCUMENT), parse(renamed.replace("'id'", "'number'"))))
                .contains("schema Node id: removed or renamed");
    }

    private static JsonNode parse(String text) throws IOException {
        return JSON.readTree(text.replace('\'', '"'));
    }
}
