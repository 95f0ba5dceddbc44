#pragma once

#include "engine/core/ids.h"
#include "engine/describe/facet.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace lightcone::render {

/// Colours by meaning. A palette (that of views/common/theme or of the SVG writer) assigns RGB
/// values; no other code names colours.
enum class ColorRole : std::uint8_t {
    Background,
    Panel,
    Raised,
    Line,
    Text,
    Muted,
    Faint,
    Selected,
    Cursor,
    Calm,
    Good,
    Bad,
    Strong,
    Busy,
    Owner0,
    Owner1,
    Owner2,
    Owner3,
    Owner4,
    Owner5,
    Owner6,
    Owner7, ///< the owner of a part of a key space, by index modulo eight
};
constexpr std::size_t colorRoleCount = static_cast<std::size_t>(ColorRole::Owner7) + 1;
constexpr std::size_t ownerColorCount = 8;

/// Returns the colour for an enumerator's tone.
ColorRole colorOf(describe::Tone);

/// Returns the colour of a term, ballot or view. Any seven consecutive epochs have different
/// colours.
ColorRole termColor(std::uint64_t epoch);

struct Point
{
    double x = 0;
    double y = 0;
    friend bool operator==(const Point&, const Point&) = default;
};

struct Rect
{
    double x = 0;
    double y = 0;
    double width = 0;
    double height = 0;
    [[nodiscard]] bool contains(Point) const;
    [[nodiscard]] bool overlaps(const Rect&) const;
    [[nodiscard]] Rect grown(double by) const;
    [[nodiscard]] Point centre() const { return {x + width / 2, y + height / 2}; }
    friend bool operator==(const Rect&, const Rect&) = default;
};

enum class Dash : std::uint8_t { Solid, Dashed, Dotted };

struct Stroke
{
    ColorRole color = ColorRole::Line;
    double width = 1;
    Dash dash = Dash::Solid;
    double opacity = 1;
    friend bool operator==(const Stroke&, const Stroke&) = default;
};

struct Fill
{
    ColorRole color = ColorRole::Panel;
    double opacity = 1;
    friend bool operator==(const Fill&, const Fill&) = default;
};

enum class Typeface : std::uint8_t { Ui, UiBold, Data };
enum class Align : std::uint8_t { Left, Centre, Right };

/// What an item stands for. Hit-testing returns it.
struct HitTarget
{
    enum class Kind : std::uint8_t {
        None,
        Event,
        Message,
        Node,
        Link,
        Bundle,
        Operation,
        Lane,
        Cursor,
        Flight, ///< a message in flight; `event` is its Send or Duplicate
        Fault, ///< a crash, a cut, narration, …; `event` is set
        Fold, ///< a folded time interval; `count` is its index
        Annotation, ///< a user's note or arrow; `event` and `last` are its ends
        Cell, ///< a cell of a board; `count` is its index in Board::cells
        Tab, ///< chooses a board; `count` is the index in boardsOf()
        Wall, ///< the wall between the sides of a partition
        Region, ///< `count` is the index among the run's regions
        Choice, ///< a possible next event in manual stepping; `count` is its index in the list
        Restart, ///< the button that restarts or starts `node`
    };
    Kind kind = Kind::None;
    EventId event{}; ///< for a Message: its Send
    NodeId node{};
    NodeId peer{};
    std::uint64_t count = 0; ///< for a Bundle: the number of its elements
    EventId last{}; ///< for a Bundle: its last element
    friend bool operator==(const HitTarget&, const HitTarget&) = default;
};

struct LineItem
{
    Point from{};
    Point to{};
    Stroke stroke{};
    bool arrow = false;
    friend bool operator==(const LineItem&, const LineItem&) = default;
};
struct PathItem
{
    std::vector<Point> points{};
    Stroke stroke{}; ///< no outline if its width is 0
    bool closed = false;
    Fill fill{};
    bool filled = false;
    friend bool operator==(const PathItem&, const PathItem&) = default;
};
struct RectItem
{
    Rect rect{};
    double radius = 0;
    Fill fill{};
    bool filled = true;
    Stroke stroke{};
    bool stroked = false;
    friend bool operator==(const RectItem&, const RectItem&) = default;
};
struct EllipseItem
{
    Point centre{};
    double rx = 0;
    double ry = 0;
    Fill fill{};
    bool filled = true;
    Stroke stroke{};
    bool stroked = false;
    friend bool operator==(const EllipseItem&, const EllipseItem&) = default;
};
/// Angles in degrees, clockwise from twelve o'clock.
struct ArcItem
{
    Point centre{};
    double radius = 0;
    double from = 0;
    double sweep = 0;
    Stroke stroke{};
    friend bool operator==(const ArcItem&, const ArcItem&) = default;
};
struct TextItem
{
    Point at{}; ///< left end of the baseline

    std::string text{};
    ColorRole color = ColorRole::Text;
    double size = 12.5;
    Typeface face = Typeface::Ui;
    Align align = Align::Left;
    double opacity = 1;
    bool struck = false;
    friend bool operator==(const TextItem&, const TextItem&) = default;
};
/// Small symbols. A painter draws each within a square of the item's size.
enum class IconKind : std::uint8_t {
    Crash, ///< a cross in a circle
    Restart, ///< a turning arrow
    Pause,
    Resume,
    Cut, ///< scissors in a circle
    Heal, ///< two links of a chain
    MessageLost, ///< a cross: a message was lost here
    Rule, ///< a hand
    Link, ///< waves: a slow or lossy link
    Clock,
    Disk,
    Say, ///< a speech bubble
    Ask, ///< a question mark
    Held, ///< a tick: an expectation that held
    Failed, ///< an expectation that failed
    Violation, ///< an exclamation mark in a triangle
    Act, ///< a user's action
    Gap, ///< events are missing here
    Pointer, ///< a triangle that points down: the cursor's head
    Star, ///< an emphasised event
};
constexpr std::size_t iconCount = static_cast<std::size_t>(IconKind::Star) + 1;

struct IconItem
{
    IconKind icon = IconKind::Star;
    Point centre{};
    double size = 12;
    ColorRole color = ColorRole::Bad;
    friend bool operator==(const IconItem&, const IconItem&) = default;
};

using Shape = std::variant<LineItem, PathItem, RectItem, EllipseItem, ArcItem, TextItem, IconItem>;

struct DrawingItem
{
    Shape shape;
    HitTarget hitTarget{};
    bool dimmed = false; ///< true if outside the highlighted part
    std::uint64_t key = 0; ///< identifies the item across drawings, see blend(); 0: no key
};

/// A picture as a list of items, painted in order. Hit-testing reads the same list from the end.
struct Drawing
{
    double width = 0;
    double height = 0;
    std::vector<DrawingItem> items;

    void add(Shape shape, HitTarget target = {}, bool dimmed = false)
    {
        items.push_back({std::move(shape), target, dimmed});
    }

    /// Assigns keys to the items from index `first` on. The keys depend on `name` and the items'
    /// order.
    void assignKeys(std::size_t first, std::string_view name);

    /// Adds the items of another drawing, moved by the offset.
    void addDrawing(Drawing other, Point offset);

    /// Scales all items and their fonts by the factor, then moves them by the offset. The size of
    /// the drawing does not change.
    void enlarge(double factor, Point offset);

    /// Returns the target of the topmost item within `slack` pixels of the point.
    [[nodiscard]] HitTarget hitTest(Point, double slack = 4) const;
};

/// Measures the width of a text in pixels. The window uses its fonts, the SVG writer its own
/// tables.
class TextMeasure
{
public:
    TextMeasure() = default;
    TextMeasure(const TextMeasure&) = delete;
    TextMeasure& operator=(const TextMeasure&) = delete;
    virtual ~TextMeasure() = default;
    [[nodiscard]] virtual double width(const std::string& text, Typeface, double size) const = 0;
};

} // namespace lightcone::render
