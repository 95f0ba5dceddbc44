#pragma once

#include "engine/render/drawing/drawing.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::render {

/// A place of the board *Algorithm* that takes a click.
struct RuleControl
{
    enum class Kind : std::uint8_t { Group, Rule, Previous, Next, Code, Break, Scroll };

    struct Key
    {
        std::size_t row = 0; ///< in algorithmRowsOf(); for Scroll: the new first one
        Kind kind = Kind::Rule;
        friend auto operator<=>(const Key&, const Key&) = default;
    };

    Key key{};
    Rect rect{}; ///< empty while it is scrolled away
    std::string text{};
    EventId event{}; ///< where Previous and Next lead
};

/// How a reader has the board *Algorithm* before them. board() reads and updates it. The board
/// arranges itself around each new step and in each new size, and otherwise moves only when the
/// reader asks.
struct AlgorithmViewState
{
    // Of the host.
    bool isInWindow = false; ///< it can show code, and run a mistake
    bool isPlaying = false; ///< steps pass too quickly to be lit
    bool showsFocus = false;
    EventId last{}; ///< the newest event to which a link may lead

    // By the rows of algorithmRowsOf().
    std::vector<bool> isShown{};
    std::size_t first = 0;
    std::optional<std::size_t> opened{}; ///< it shows its purpose and its links
    std::optional<std::size_t> scrollTarget{}; ///< the next drawing scrolls to it
    std::optional<std::size_t> toggled{}; ///< the next drawing folds or unfolds this group
    RuleControl::Key focus{0, RuleControl::Kind::Group};

    // Of the last drawing.
    std::pair<double, double> lastSize{};
    EventId event{};
    EventId step{};
    EventId awaited{}; ///< a link leads there, so that step moves nothing
    std::vector<RuleControl> controls{}; ///< empty while another board is shown

    [[nodiscard]] std::optional<RuleControl> controlAt(Point) const;
    [[nodiscard]] std::optional<RuleControl> focused() const;

    /// Folds, opens or scrolls. The host follows the links.
    void activate(const RuleControl&);
    void moveFocus(int by);
    void scroll(int rows);
};

} // namespace lightcone::render
