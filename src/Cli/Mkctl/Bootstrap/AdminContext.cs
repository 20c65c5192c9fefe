using System.Net;
using Microkernel.Cli.Connection;
using Microkernel.Cli.Contexts;
using Microkernel.Cli.Doctor;
using Microkernel.Security.Bootstrap;

namespace Microkernel.Cli.Bootstrap;

/// <summary>Gives a new cluster a name in the file of contexts.</summary>
internal static class AdminContext
{
    /// <summary>Adds a context; one of that name that is there already is left alone.</summary>
    /// <returns>
    /// The path of the file that was written; null when there is such a context, or no home for the file.
    /// </returns>
    public static string? Write(
        string cluster, IReadOnlyList<string> servers, PkiDirectory pki, Func<string, string?> environment)
    {
        if (ContextFile.Locate(environment) is not { } path)
        {
            return null;
        }

        var file = ContextFile.Read(path);
        if (file?.Contexts.ContainsKey(cluster) == true)
        {
            return null;
        }

        var editor = new ContextEditor(path).Add(
            cluster, servers, new ClientCredentials(pki.Authorities, pki.AdminCertificate, pki.AdminKey));
        if (file?.Current is null)
        {
            editor.Use(cluster);
        }

        editor.Save();
        return path;
    }

    /// <summary>Tells whether a context names this host's administrator, and no other host.</summary>
    /// <remarks>The context that <c>mkctl init</c> saved still means this host after its addresses changed.</remarks>
    public static bool LeadsHere(
        ClusterTarget context, Func<IReadOnlyList<IPAddress>> ownAddresses, string settings = NodeSetup.DefaultFile)
    {
        var pki = new PkiDirectory(PkiDirectory.Default);
        if (context.Credentials != new ClientCredentials(pki.Authorities, pki.AdminCertificate, pki.AdminKey))
        {
            return false;
        }

        var own = ownAddresses();
        return context.Servers.All(server =>
            server.EndPoint is IPEndPoint { Port: ServerAddress.DefaultPort } at
            && (own.Contains(at.Address) || NodeSettings.Read(settings).FirstAddresses.Contains(at.ToString())));
    }
}
