namespace Microkernel.Scheduling.Placing.Search;

/// <summary>Numbers from 0 that are joined into sets (union-find); the lowest of a set stands for it.</summary>
internal sealed class DisjointSets(int count)
{
    private readonly int[] _parents = [.. Enumerable.Range(0, count)];

    public int Find(int number)
    {
        for (; _parents[number] != number; number = _parents[number])
        {
            _parents[number] = _parents[_parents[number]];
        }

        return number;
    }

    public void Join(int a, int b)
    {
        a = Find(a);
        b = Find(b);
        _parents[Math.Max(a, b)] = Math.Min(a, b);
    }

    public void Join(IEnumerable<int> numbers)
    {
        var first = -1;
        foreach (var number in numbers)
        {
            if (first < 0)
            {
                first = number;
            }

            Join(first, number);
        }
    }
}
