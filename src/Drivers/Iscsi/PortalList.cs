using Microkernel.Driver;

namespace Microkernel.Drivers.Iscsi;

/// <summary>Reads a parameter with several portals.</summary>
internal static class PortalList
{
    /// <summary>Reads addresses to listen on.</summary>
    public static IReadOnlyList<Portal> ReadAddresses(ParameterReader given, string name) =>
        Read(given, name, portal => portal.IsAddress, "addresses such as 10.0.0.1:3260 or [fd00::1]:3260");

    /// <summary>Reads where to log in; a host may be given by its name.</summary>
    public static IReadOnlyList<Portal> ReadHosts(ParameterReader given, string name) =>
        Read(given, name, _ => true, "addresses or hosts such as 10.0.0.1:3260, [fd00::1]:3260 or san1.example.org");

    private static List<Portal> Read(ParameterReader given, string name, Func<Portal, bool> fits, string expected)
    {
        var portals = new List<Portal>();
        foreach (var text in given.List(name))
        {
            if (!Portal.TryParse(text, out var portal) || !fits(portal))
            {
                throw given.Wrong(name, $"{expected}; \"{text}\" is not one");
            }

            if (!portals.Contains(portal))
            {
                portals.Add(portal);
            }
        }
        return portals;
    }
}
