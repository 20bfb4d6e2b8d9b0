package io.muster.rpc;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import java.util.Set;
import java.util.TreeSet;

/** What a client may rely on, on the wire and in generated code, one line each. A compatible change only adds lines. */
final class ApiPromises {
    private final Set<String> lines = new TreeSet<>();

    private ApiPromises(FileDescriptorProto file) {
        add("package %s", file.getPackage());
        add(
                "java class %s.%s",
                file.getOptions().getJavaPackage(), file.getOptions().getJavaOuterClassname());
        add("java_multiple_files %s", file.getOptions().getJavaMultipleFiles());
        file.getServiceList().forEach(this::addService);
        file.getMessageTypeList().forEach(message -> addMessage("", message));
        file.getEnumTypeList().forEach(type -> addEnum("", type));
    }

    /** The promises of the released file that the current one does not keep. */
    static Set<String> broken(FileDescriptorProto released, FileDescriptorProto current) {
        Set<String> broken = new ApiPromises(released).lines;
        broken.removeAll(new ApiPromises(current).lines);
        return broken;
    }

    private void addService(ServiceDescriptorProto service) {
        for (MethodDescriptorProto method : service.getMethodList()) {
            String name = service.getName() + "." + method.getName();
            add("rpc %s takes %s%s", name, method.getClientStreaming() ? "stream " : "", method.getInputType());
            add("rpc %s returns %s%s", name, method.getServerStreaming() ? "stream " : "", method.getOutputType());
            if (method.getOptions().hasIdempotencyLevel()) {
                add("rpc %s is %s", name, method.getOptions().getIdempotencyLevel());
            }
        }
    }

    private void addMessage(String scope, DescriptorProto message) {
        String name = scope + message.getName();
        add("message %s", name);
        for (FieldDescriptorProto field : message.getFieldList()) {
            // An optional field has a oneof of its own.
            String oneof = field.hasOneofIndex()
                    ? " in " + message.getOneofDecl(field.getOneofIndex()).getName()
                    : "";
            String type = field.getLabel() + " " + field.getType() + field.getTypeName();
            add("field %s.%s = %d is %s%s", name, field.getName(), field.getNumber(), type, oneof);
        }
        for (DescriptorProto.ReservedRange range : message.getReservedRangeList()) {
            for (int number = range.getStart(); number < range.getEnd(); number++) {
                add("reserved %s %d", name, number);
            }
        }
        message.getNestedTypeList().forEach(nested -> addMessage(name + ".", nested));
        message.getEnumTypeList().forEach(type -> addEnum(name + ".", type));
    }

    private void addEnum(String scope, EnumDescriptorProto type) {
        type.getValueList()
                .forEach(value -> add("value %s%s.%s = %d", scope, type.getName(), value.getName(), value.getNumber()));
    }

    private void add(String format, Object... values) {
        lines.add(format.formatted(values));
    }
}
