namespace Simulation.Cluster.Administration;

internal static class Draws
{
    public static T Pick<T>(this Random random, params IEnumerable<T> choices)
    {
        var all = choices.ToList();
        return all[random.Next(all.Count)];
    }

    public static T? PickOrNone<T>(this Random random, IEnumerable<T> choices)
        where T : class => choices.ToList() is [_, ..] all ? random.Pick<T>(all) : null;

    public static bool OneIn(this Random random, int cases) => random.Next(cases) == 0;
}
