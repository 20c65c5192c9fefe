using Microkernel.Cli;
using Microkernel.Cli.Manifests;
using Microkernel.Cli.Terminals;

if (args is [ReadManifestsFilter.Argument])
{
    return ReadManifestsFilter.Run();
}

MkctlApplication.SkipUnneededAuthorities(args);
return await MkctlApplication.RunAsync(args, Terminal.OfProcess());
