using Microkernel.Cli;
using Microkernel.Cli.Manifests;
using Microkernel.Cli.Terminals;
using Microkernel.Security.Tls;

if (args is [ReadManifestsFilter.Argument])
{
    return ReadManifestsFilter.Run();
}

// Only a web service needs the host's authorities, as in 'drill --probe https://HOST/'.
if (!args.Any(argument => argument.Contains("https://", StringComparison.OrdinalIgnoreCase)))
{
    SystemAuthorities.Ignore();
}

return await MkctlApplication.RunAsync(args, Terminal.OfProcess());
