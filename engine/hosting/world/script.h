#pragma once

#include "engine/hosting/settings.h"
#include "engine/hosting/world/watch.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::hosting {

class World;

/// How a line of a scenario has ended.
struct LineOutcome
{
    enum class Is : std::uint8_t { Ahead, Done, Held, Failed };

    std::size_t line = 0;
    std::string text{};
    bool expects = false;
    Is is = Is::Ahead;
    EventId at{};
    std::string why{}; ///< it failed
};

/// Checks what can be known of a scenario's lines before the programs have shown their types.
Result<void> checkLines(const Settings&);

/// Runs the lines of a scenario on programs.
class Script
{
public:
    Script(const std::vector<scenario::Line>&, World&, Journal&);

    /// The nodes are ready: times count from now.
    void begin();

    /// Judges the open queries, and runs the lines whose time has come.
    void serve();
    [[nodiscard]] Instant due() const;

    /// Whether no line is left, and nothing is expected to happen any more.
    [[nodiscard]] bool done() const;

    /// Leaves out the lines that have not begun.
    void skip() { m_next = m_lines->size(); }

    /// Judges what is still open. Returns whether the lines expect all of these breaches.
    bool finish(const Verdict&);

    [[nodiscard]] const std::vector<LineOutcome>& outcomes() const { return m_outcomes; }

private:
    /// A line that waits for something, or watches that something never happens.
    struct Open
    {
        std::size_t place = 0;
        std::optional<Watch> watch{}; ///< none: it waits until all clients have their answers
        bool answer = true; ///< of the query, which ends the line
        bool wanted = true; ///< whether that end is the good one
        bool blocks = false; ///< the next line waits for it
        Instant deadline = Instant::max();
    };

    [[nodiscard]] Instant nextDue() const;
    void run(std::size_t place);
    void expect(std::size_t place, const scenario::Expect&);
    bool judge(Open&, bool last);
    void conclude(std::size_t place, const std::string& whyFailed);

    const std::vector<scenario::Line>* m_lines;
    World* m_world;
    Journal* m_journal;
    std::vector<LineOutcome> m_outcomes;
    std::vector<Open> m_open;
    std::size_t m_next = 0;
    Instant m_begin{};
    Instant m_free =
        Instant::max(); ///< when the last line ends or ended; max while that is unknown
};

} // namespace lightcone::hosting
