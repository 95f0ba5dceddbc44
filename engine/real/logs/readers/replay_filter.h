#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::real::logs {

/// Removes the old lines with which a restarted command begins. Read twice, they would show a term
/// that falls. A line that the node has written twice passes twice. README.md has the rules.
class ReplayFilter
{
public:
    struct Output
    {
        std::function<void(std::string_view line)> pass;
        /// Is called before a new line if the output has not repeated the line before it.
        std::function<void()> reportGap;
    };

    explicit ReplayFilter(Output output)
        : m_output(std::move(output))
    {
    }

    /// Takes the next line of the command's output, without its "\n".
    void add(std::string_view line);

    /// Decides on the lines that are held back. Call it when the output pauses or ends regularly.
    void flush();

    /// Begins the output of another start of the command. Lines that are still held back are
    /// discarded, because the command will print them again.
    void restart();

private:
    using Hash = std::size_t;

    /// The earlier lines of one container or host, and how far the output has repeated them.
    struct Replay
    {
        std::vector<Hash> lines{};
        std::vector<std::pair<Hash, std::size_t>> positions{}; ///< in `lines`; sorted
        std::vector<bool> isRepeated{};
        std::size_t next = 0; ///< the position after the furthest repeated line
        bool isAtNext = false; ///< true if no new line has come since a repeated line
        bool hasNewLines = false;
        /// The first lines of the output, while they may be either repeated or new.
        std::vector<std::pair<Hash, std::string>> held{};

        /// Marks an occurrence of the line as repeated. Returns false if there is none left.
        bool takeOccurrence(Hash);
        [[nodiscard]] bool contains(Hash) const;
    };

    void hold(Replay&, Hash line, std::string_view text);
    std::vector<std::pair<Hash, std::string>> takeHeld(Replay&);
    void release(Hash source, Replay&);
    void pass(Hash source, Replay*, Hash line, std::string_view text);

    Output m_output;
    std::deque<std::pair<Hash, Hash>> m_passed; ///< the source and the content of each line
    std::map<Hash, Replay> m_replays; ///< by source
    std::size_t m_heldBytes = 0;
};

} // namespace lightcone::real::logs
