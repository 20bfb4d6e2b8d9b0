package io.muster.rpc;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;

/** Writes a proto file and its comments as Markdown. A path is protoc's address of a declaration: field numbers and indices. */
final class ApiReference {
    private final StringBuilder page = new StringBuilder();
    private final Map<List<Integer>, String> comments = new HashMap<>();
    private final String protoPackage;

    private ApiReference(FileDescriptorProto file) {
        protoPackage = file.getPackage();
        file.getSourceCodeInfo()
                .getLocationList()
                .forEach(location -> comments.put(
                        location.getPathList(),
                        (location.getLeadingComments() + location.getTrailingComments())
                                .strip()
                                .replaceAll("\\s+", " ")));
    }

    /** @param file compiled with its source info */
    static String of(FileDescriptorProto file) {
        ApiReference reference = new ApiReference(file);
        each(file.getServiceList(), List.of(), FileDescriptorProto.SERVICE_FIELD_NUMBER, reference::service);
        reference.page.append("\n## Messages\n");
        each(
                file.getMessageTypeList(),
                List.of(),
                FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER,
                (message, path) -> reference.message("", message, path));
        each(
                file.getEnumTypeList(),
                List.of(),
                FileDescriptorProto.ENUM_TYPE_FIELD_NUMBER,
                (type, path) -> reference.enumeration("", type, path));
        return reference.page.toString();
    }

    private void service(ServiceDescriptorProto service, List<Integer> path) {
        heading("## " + service.getName(), path);
        table("call", "request", "response", "role", "meaning");
        each(
                service.getMethodList(),
                path,
                ServiceDescriptorProto.METHOD_FIELD_NUMBER,
                (method, at) -> method(service, method, at));
    }

    private void method(ServiceDescriptorProto service, MethodDescriptorProto method, List<Integer> path) {
        String fullName = protoPackage + "." + service.getName() + "/" + method.getName();
        row(
                method.getName(),
                (method.getClientStreaming() ? "stream of " : "") + link(method.getInputType()),
                (method.getServerStreaming() ? "stream of " : "") + link(method.getOutputType()),
                RoleInterceptor.requiredRole(fullName)
                        + (LimitedAccess.of(fullName) == LimitedAccess.REFUSED ? "" : ", also limited"),
                comments.get(path));
    }

    private void message(String scope, DescriptorProto message, List<Integer> path) {
        String name = scope + message.getName();
        heading("### " + name, path);
        if (message.getFieldCount() == 0) {
            page.append("\nNo fields.\n");
        } else {
            table("field", "number", "type", "meaning");
        }
        each(
                message.getFieldList(),
                path,
                DescriptorProto.FIELD_FIELD_NUMBER,
                (field, at) -> row(field.getName(), "" + field.getNumber(), type(message, field), comments.get(at)));
        each(
                message.getNestedTypeList(),
                path,
                DescriptorProto.NESTED_TYPE_FIELD_NUMBER,
                (nested, at) -> message(name + ".", nested, at));
        each(
                message.getEnumTypeList(),
                path,
                DescriptorProto.ENUM_TYPE_FIELD_NUMBER,
                (type, at) -> enumeration(name + ".", type, at));
    }

    private void enumeration(String scope, EnumDescriptorProto type, List<Integer> path) {
        heading("### " + scope + type.getName(), path);
        table("value", "number", "meaning");
        each(
                type.getValueList(),
                path,
                EnumDescriptorProto.VALUE_FIELD_NUMBER,
                (EnumValueDescriptorProto value, List<Integer> at) ->
                        row(value.getName(), "" + value.getNumber(), comments.get(at)));
    }

    private String type(DescriptorProto message, FieldDescriptorProto field) {
        String type = field.hasTypeName()
                ? link(field.getTypeName())
                : field.getType().name().substring("TYPE_".length()).toLowerCase(Locale.ROOT);
        if (field.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED) {
            return "repeated " + type;
        }
        if (field.getProto3Optional()) {
            return "optional " + type;
        }
        return field.hasOneofIndex()
                ? type + ", one of "
                        + message.getOneofDecl(field.getOneofIndex()).getName()
                : type;
    }

    private String link(String fullName) {
        String own = "." + protoPackage + ".";
        if (!fullName.startsWith(own)) {
            return fullName.substring(1);
        }
        String name = fullName.substring(own.length());
        return "[%s](#%s)".formatted(name, name.replace(".", "").toLowerCase(Locale.ROOT));
    }

    private void heading(String heading, List<Integer> path) {
        String comment = comments.getOrDefault(path, "");
        page.append('\n').append(heading).append('\n').append(comment.isEmpty() ? "" : "\n" + comment + "\n");
    }

    private void table(String... columns) {
        page.append('\n');
        row(columns);
        page.append("|---".repeat(columns.length)).append("|\n");
    }

    /** The generated entries of a map have no comment: null. */
    private void row(String... cells) {
        for (String cell : cells) {
            page.append("| ")
                    .append(cell == null ? "" : cell.replace("|", "\\|"))
                    .append(' ');
        }
        page.append("|\n");
    }

    private static <T> void each(
            List<T> declarations, List<Integer> parent, int kind, BiConsumer<T, List<Integer>> writer) {
        for (int index = 0; index < declarations.size(); index++) {
            List<Integer> path = new ArrayList<>(parent);
            path.addAll(List.of(kind, index));
            writer.accept(declarations.get(index), path);
        }
    }
}
