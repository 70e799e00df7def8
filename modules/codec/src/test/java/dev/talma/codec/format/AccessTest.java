package dev.talma.codec.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.ByteOutput;
import dev.talma.codec.format.types.ModuleAccess;
import dev.talma.codec.format.wire.PeerCodec;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.ModuleAttribute;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.classfile.attribute.RecordComponentInfo;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.constant.ModuleDesc;
import java.lang.constant.PackageDesc;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests records that belong to another module. The test creates the other module, with `record
/// Item(int amount)` in the package `shop`.
class AccessTest {
  private static final ClassDesc ITEM = ClassDesc.of("shop.Item");
  private static final ClassDesc RECORD = ClassDesc.of("java.lang.Record");

  @TempDir Path directory;

  private Class<?> item(int flags, Consumer<ModuleAttribute.ModuleAttributeBuilder> exports)
      throws IOException, ClassNotFoundException {
    ClassFile format = ClassFile.of();
    Files.createDirectories(directory.resolve("shop"));
    format.buildModuleTo(
        directory.resolve("module-info.class"),
        ModuleAttribute.of(
            ModuleDesc.of("shop.app"),
            module -> {
              module.requires(ModuleDesc.of("java.base"), ClassFile.ACC_MANDATED, null);
              exports.accept(module);
            }));
    format.buildTo(
        directory.resolve("shop/Item.class"),
        ITEM,
        type ->
            type.withFlags(flags | ClassFile.ACC_FINAL | ClassFile.ACC_SUPER)
                .withSuperclass(RECORD)
                .with(
                    RecordAttribute.of(
                        RecordComponentInfo.of("amount", ConstantDescs.CD_int, List.of())))
                .withField(
                    "amount", ConstantDescs.CD_int, ClassFile.ACC_PRIVATE | ClassFile.ACC_FINAL)
                .withMethodBody(
                    ConstantDescs.INIT_NAME,
                    MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_int),
                    flags,
                    code ->
                        code.aload(0)
                            .invokespecial(RECORD, ConstantDescs.INIT_NAME, ConstantDescs.MTD_void)
                            .aload(0)
                            .iload(1)
                            .putfield(ITEM, "amount", ConstantDescs.CD_int)
                            .return_())
                .withMethodBody(
                    "amount",
                    MethodTypeDesc.of(ConstantDescs.CD_int),
                    ClassFile.ACC_PUBLIC,
                    code ->
                        code.aload(0).getfield(ITEM, "amount", ConstantDescs.CD_int).ireturn()));
    ModuleLayer boot = ModuleLayer.boot();
    Configuration configuration =
        boot.configuration()
            .resolve(ModuleFinder.of(directory), ModuleFinder.of(), Set.of("shop.app"));
    return boot.defineModulesWithOneLoader(configuration, null)
        .findLoader("shop.app")
        .loadClass("shop.Item");
  }

  private static void goesThrough(Class<?> item) {
    SerializableTypeRegistry schema = SerializableTypeRegistry.of(List.of(item));
    PeerCodec peer = schema.peer(schema.table(), "node-2");
    int number = schema.byName().get("shop.Item").number;
    NamedRefs refs = new NamedRefs();
    Object read = peer.read(ByteInput.of(new byte[] {(byte) number, 14}), refs);
    assertSame(item, read.getClass());
    ByteOutput out = new ByteOutput(10);
    peer.write(read, out, refs);
    assertEquals(14, out.toBytes()[1]);
  }

  private static String self() {
    assumeFalse(Boolean.getBoolean("talma.instruments"), "the instruments need the class path");
    Module self = ModuleAccess.class.getModule();
    assumeTrue(self.isNamed(), "the tests run on the class path");
    return self.getName();
  }

  @Test
  void packageThatIsOpenToCodecIsEnough() throws Exception {
    String self = self();
    goesThrough(
        item(0, module -> module.opens(PackageDesc.of("shop"), List.of(), ModuleDesc.of(self))));
  }

  @Test
  void publicRecordInExportedPackageIsEnough() throws Exception {
    goesThrough(
        item(ClassFile.ACC_PUBLIC, module -> module.exports(PackageDesc.of("shop"), List.of())));
  }

  @Test
  void errorNamesMissingLineOfModuleInfo() throws Exception {
    Class<?> item = item(ClassFile.ACC_PUBLIC, _ -> {});
    String self = self();
    IllegalArgumentException e =
        assertThrows(
            IllegalArgumentException.class, () -> SerializableTypeRegistry.of(List.of(item)));
    assertEquals(
        "shop.Item is not visible to the codec. Write `opens shop to "
            + self
            + ";` in the module-info of shop.app, or let the package be exported and the record be"
            + " public",
        e.getMessage());
  }
}
