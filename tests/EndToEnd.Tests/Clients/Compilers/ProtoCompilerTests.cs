namespace Microkernel.Clients.Tests.Compilers;

/// <summary>
/// The protos that others compile, with the compilers that stable distributions carry. A field option or a word of the
/// language that these do not know yet would leave their users without a client.
/// </summary>
public sealed class ProtoCompilerTests : IDisposable
{
    private const string Released = "0729c8b6";

    private const string Public = "$(find microkernel/v1 microkernel/driver etcdserverpb mvccpb -name '*.proto')";

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("protos-");

    public void Dispose() => _directory.Delete(recursive: true);

    /// <summary>Debian 12, and later ones where these tests run there.</summary>
    [Fact]
    public async Task Protoc_OfThisMachine_CompilesThePublicProtos()
    {
        Require("/usr/bin/protoc");

        await Shell.RunAsync(Path.Combine(
            Repository.Root, "proto"), $"protoc -I. --python_out={_directory} --cpp_out={_directory} {Public}");
    }

    [Fact]
    public async Task Protoc_OfDebian13_CompilesThePublicProtos()
    {
        Require("/usr/bin/dpkg-deb", "/usr/share/keyrings/debian-archive-keyring.gpg");
        await Shell.RunAsync(
            Path.Combine(AppContext.BaseDirectory, "Compilers"), $"sh debian13-protoc.sh {_directory}/debian13");

        await Shell.RunAsync(
            Path.Combine(Repository.Root, "proto"),
            $"{_directory}/debian13/protoc -I. --python_out={_directory} --cpp_out={_directory} {Public}");
    }

    /// <summary>Its compiler is of 2018 and takes what a newer one has read, as docs/api/clients.md says.</summary>
    [Fact]
    public async Task PythonGrpcTools_ByADescriptorSet_MakeAClient()
    {
        Require("/usr/bin/protoc", "/usr/lib/python3/dist-packages/grpc_tools");

        await Shell.RunAsync(Path.Combine(Repository.Root, "proto"), $"""
            protoc -I. --include_imports --descriptor_set_out={_directory}/api.binpb microkernel/v1/*.proto
            /usr/bin/python3 -c 'import sys; from grpc_tools import protoc; sys.exit(protoc.main(sys.argv))' \
                --descriptor_set_in={_directory}/api.binpb --python_out={_directory} --grpc_python_out={_directory} microkernel/v1/*.proto
            cd {_directory}
            /usr/bin/python3 -c 'from microkernel.v1 import object_service_pb2_grpc, clone_pb2
            clone = clone_pb2.CloneSpec(max=0)
            assert clone.HasField("max") and not clone.HasField("node_max")'
            """);
    }

    /// <summary>What was written against the released protos keeps working.</summary>
    [Fact]
    public async Task Buf_AgainstTheReleasedProtos_FindsNothingBroken()
    {
        await Shell.RunAsync(Repository.Root, $"""
            npx --yes @bufbuild/buf@1.76.0 breaking --against '.git#ref={Released},depth=100000' \
                --path proto/microkernel/v1 --path proto/microkernel/driver --path proto/etcdserverpb --path proto/mvccpb
            """);
    }

    private static void Require(params IEnumerable<string> files) => Assert.SkipUnless(
        files.All(Path.Exists),
        $"not installed: {string.Join(" ", files.Where(file => !Path.Exists(file)))} (make deps)");
}
