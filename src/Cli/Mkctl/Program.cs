using Microkernel.Cli;
using Microkernel.Cli.Connection;
using Microkernel.Cli.Manifests;
using Microkernel.Cli.Terminals;

if (args is [ReadManifestsFilter.Argument])
{
    return ReadManifestsFilter.Run();
}

SystemAuthorities.Ignore();

return await MkctlApplication.RunAsync(args, Terminal.OfProcess());
