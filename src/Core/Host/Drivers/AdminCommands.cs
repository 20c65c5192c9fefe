using Microkernel.Api;
using Microkernel.Security.Identities;

namespace Microkernel.Core.Drivers;

/// <summary>An agent reserves a command for administrators by beginning its name with "admin-".</summary>
internal static class AdminCommands
{
    /// <summary>A node passes on only what it has authorized itself.</summary>
    public static bool IsAdmin(Role caller) => (caller & (Role.Admin | Role.Node)) != 0;

    public static void Authorize(V1.InstructResourceRequest request, Role caller)
    {
        var speaksForADriver = request.AskingNode.Length > 0;
        if ((request.Command.StartsWith("admin-", StringComparison.Ordinal) || speaksForADriver) && !IsAdmin(caller))
        {
            throw CallErrors.Denied($"the command {request.Command} needs the role admin");
        }
    }
}
