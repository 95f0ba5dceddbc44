#pragma once

#include "engine/render/drawing/drawing.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::render {

/// A clickable element of the Algorithm board.
struct RuleControl
{
    enum class Kind : std::uint8_t { Group, Rule, Previous, Next, Code, Break, Scroll };

    struct Key
    {
        std::size_t row = 0; ///< index in algorithmRowsOf(); for Scroll, the new first row
        Kind kind = Kind::Rule;
        friend auto operator<=>(const Key&, const Key&) = default;
    };

    Key key{};
    Rect rect{}; ///< empty while the control is scrolled out of view
    std::string text{};
    EventId event{}; ///< the event to which Previous or Next leads
};

/// The scroll position, folds and focus of the Algorithm board. drawBoard() reads and updates this
/// state. The board rearranges itself for each new step and each new size, and otherwise moves only
/// when the user asks.
struct AlgorithmViewState
{
    // Set by the host.
    bool isInWindow = false; ///< true if the host can show code and run an injected bug
    bool isPlaying = false; ///< true if steps pass too quickly to be highlighted
    bool showsFocus = false;
    EventId last{}; ///< the newest event to which a link may lead

    // Indexed by the rows of algorithmRowsOf().
    std::vector<bool> isShown{};
    std::size_t first = 0;
    std::optional<std::size_t> opened{}; ///< the rule that shows its purpose and its links
    std::optional<std::size_t> scrollTarget{}; ///< the next drawing scrolls to this row
    std::optional<std::size_t> toggled{}; ///< the next drawing folds or unfolds this group
    RuleControl::Key focus{0, RuleControl::Kind::Group};

    // Recorded by the last drawing.
    std::pair<double, double> lastSize{};
    EventId event{};
    EventId step{};
    /// The target of a clicked link; arriving at this step does not move the rows.
    EventId awaited{};
    std::vector<RuleControl> controls{}; ///< empty while another board is shown

    [[nodiscard]] std::optional<RuleControl> controlAt(Point) const;
    [[nodiscard]] std::optional<RuleControl> focused() const;

    /// Handles a click: folds a group, opens a rule or scrolls. Following a link is up to the host.
    void activate(const RuleControl&);
    void moveFocus(int by);
    void scroll(int rows);
};

} // namespace lightcone::render
