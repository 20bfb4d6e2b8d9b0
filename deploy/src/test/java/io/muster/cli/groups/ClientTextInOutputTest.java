package io.muster.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.cluster.DoctorCommand;
import io.muster.cli.groups.output.ExplainOutput;
import io.muster.cli.groups.output.GroupJson;
import io.muster.cli.groups.output.GroupTable;
import io.muster.cli.groups.output.GroupText;
import io.muster.cli.groups.output.LagOutput;
import io.muster.cli.groups.output.LoadOutput;
import io.muster.cli.groups.output.RefusalOutput;
import io.muster.cli.groups.output.WhatIfOutput;
import io.muster.rpc.proto.AdminWire;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every string of an answer is filled with control characters, so a field that is printed later is covered too. */
class ClientTextInOutputTest {
    private static final String TEXT = "id\u001b[2J\u0007\nFORGED\r\u009b31m\u202e\u2028\u007f";

    static Stream<Named<Output>> outputs() {
        AdminWire.GroupDetails group = filled(AdminWire.GroupDetails.getDefaultInstance());
        AdminWire.GroupListing listing = filled(AdminWire.GroupListing.getDefaultInstance());
        return Stream.of(
                Named.of("describe", new Output(GroupText.describe(group), GroupJson.describe(group))),
                Named.of("history", new Output(GroupText.history(TEXT, group.getHistoryList()), TEXT)),
                Named.of("explain", ExplainOutput.of(filled(AdminWire.GroupExplanation.getDefaultInstance()))),
                Named.of("list", new Output(GroupTable.of(List.of(listing)), GroupJson.listing(listing))),
                Named.of("lag", LagOutput.of(TEXT, filled(AdminWire.GroupLagResponse.getDefaultInstance()))),
                Named.of("load", LoadOutput.of(TEXT, filled(AdminWire.GroupLoad.getDefaultInstance()))),
                Named.of("unknown load", LoadOutput.unknown(group)),
                Named.of(
                        "what-if",
                        WhatIfOutput.of(
                                AdminWire.WhatIfRequest.getDefaultInstance(),
                                filled(AdminWire.WhatIfResponse.getDefaultInstance()))),
                Named.of("refusals", RefusalOutput.of(TEXT, List.of(filled(AdminWire.Refusal.getDefaultInstance())))),
                Named.of("doctor", DoctorCommand.show(filled(AdminWire.DiagnoseResponse.getDefaultInstance()))));
    }

    @ParameterizedTest
    @MethodSource("outputs")
    void text_showsControlCharactersAsQuestionMarks(Output shown) {
        assertThat(shown.text())
                .contains("id?[2J??FORGED??31m???")
                .doesNotContain("\nFORGED")
                .matches("[\\n -~]*");
    }

    @ParameterizedTest
    @MethodSource("outputs")
    void json_escapesThemAndKeepsTheValue(Output shown) throws IOException {
        ObjectMapper json = new ObjectMapper();

        assertThat(shown.json()).matches("[\\n -~]*");
        assertThat(json.readTree(shown.json()).toString()).contains(json.writeValueAsString(TEXT));
    }

    @SuppressWarnings("unchecked")
    private static <M extends Message> M filled(M empty) {
        Message.Builder message = empty.toBuilder();
        for (FieldDescriptor field : empty.getDescriptorForType().getFields()) {
            Object value = switch (field.getJavaType()) {
                case STRING -> TEXT;
                case MESSAGE -> filled(message.newBuilderForField(field).build());
                case ENUM -> field.getEnumType().getValues().get(1);
                default -> null;
            };
            if (value != null && field.isRepeated()) {
                message.addRepeatedField(field, value);
            } else if (value != null) {
                message.setField(field, value);
            }
        }
        return (M) message.build();
    }
}
