using Microkernel.Cli;
using Microkernel.Cli.Connection;
using Microkernel.Cli.Manifests;
using Microkernel.Cli.Terminals;
using Microkernel.Model;

if (args is [ReadManifestsFilter.Argument])
{
    return ReadManifestsFilter.Run();
}

SystemAuthorities.Ignore();
if (args is ["apply" or "create" or "delete" or "describe" or "diff" or "get" or "set", ..])
{
    // Protobuf's descriptors take a third of such a command: they are built while its line is parsed.
    new Thread(() => GC.KeepAlive(Kinds.All)) { IsBackground = true }.Start();
}

return await MkctlApplication.RunAsync(args, Terminal.OfProcess());
