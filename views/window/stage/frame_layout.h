#pragma once

#include <QRect>

namespace lightcone::window {

/// What the user is doing. Each mode has its own proportions, and remembers its own dividers. The
/// order is that of the stored settings.
enum class FrameMode {
    Playing,
    Stepping,
    Reading, ///< a list, the charts or an incident's messages have most of the height
    Lesson,
    Presenting,
    PresentedStepping, ///< the cluster and the choices, above a diagram at full width
};

/// Where the user has dragged the dividers. Zero means the mode's default.
struct Dividers
{
    int column = 0; ///< pixels
    int aside = 0; ///< pixels
    int upper = 0; ///< thousandths of the height of both rows
    int side = 0; ///< thousandths of the width of the lower row
    int nodes = 0; ///< thousandths of the width of the nodes and the board
};

/// Which parts the frame has. The parts' contents are deliberately missing, because no content may
/// change the size of a pane.
struct FrameParts
{
    FrameMode mode = FrameMode::Playing;
    bool hasColumn = true;
    bool hasWideColumn = false; ///< true for a lesson's text or a list of choices
    bool hasUpper = true;
    bool hasLower = true;
    bool hasSide = false;
    bool hasAside = false;
    bool hasBar = true;
    int footerHeight = 0; ///< below the pictures
};

/// The rectangles of the frame's parts. A part that the frame does not have is empty.
struct FrameLayout
{
    static constexpr int barHeight = 68;
    static constexpr int gap = 8;

    QRect column{};
    QRect pictures{}; ///< encloses the rows and the footer
    QRect rows{}; ///< encloses the upper, the lower and the side pane
    QRect upper{}; ///< includes a gap around the cluster and the board, which they paint
    QRect lower{};
    QRect side{};
    QRect footer{};
    QRect aside{};
    QRect bar{};
};

FrameLayout layOutFrame(QSize size, const FrameParts& parts, const Dividers& dividers);

} // namespace lightcone::window
