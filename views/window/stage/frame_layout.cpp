#include "views/window/stage/frame_layout.h"

#include <algorithm>

namespace lightcone::window {

namespace {

constexpr int paneGap = FrameLayout::gap;
constexpr int narrowestPane = 200;
constexpr int lowestPane = 110;

int chosenOr(int chosen, int usual)
{
    return chosen > 0 ? chosen : usual;
}

/// Limits one side of a divider, so that both sides keep `minimum` as long as `whole` allows that.
int limitedPart(int part, int whole, int minimum)
{
    minimum = std::min(minimum, whole / 2);
    return std::clamp(part, minimum, whole - minimum);
}

int thousandthsOf(int thousandths, int whole)
{
    return (thousandths * whole + 500) / 1000;
}

int usualColumnWidth(const FrameParts& parts, int width)
{
    if (parts.mode == FrameMode::PresentedStepping) {
        return thousandthsOf(240, width);
    }
    return parts.hasWideColumn ? std::clamp(330 + (width - 1280) * 90 / 640, 300, 560)
                               : std::clamp(284 + (width - 1366) * 136 / 554, 270, 560);
}

int usualAsideWidth(const FrameParts& parts, int width)
{
    if (parts.mode == FrameMode::PresentedStepping) {
        return thousandthsOf(parts.hasColumn ? 340 : 420, width);
    }
    return std::clamp(width * 22 / 100, 310, 380);
}

int usualUpperHeight(const FrameParts& parts, int height)
{
    // The cluster's card of 400 pixels with its gaps, and the least that shows five lanes.
    constexpr int fullCluster = 420;
    constexpr int fiveLanes = 190;
    switch (parts.mode) {
    case FrameMode::Playing:
        return std::max(thousandthsOf(600, height), std::min(fullCluster, height - fiveLanes));
    case FrameMode::Stepping:
        return thousandthsOf(460, height);
    case FrameMode::Lesson:
        return thousandthsOf(490, height);
    case FrameMode::Reading:
        return thousandthsOf(310, height);
    case FrameMode::Presenting:
        return thousandthsOf(560, height);
    case FrameMode::PresentedStepping:
        break;
    }
    return (height + parts.footerHeight) / 2; // a lesson's gauges shorten only the diagram
}

/// Divides FrameLayout::rows among the upper, the lower and the side pane.
void layOutRows(FrameLayout& layout, const FrameParts& parts, const Dividers& dividers)
{
    constexpr int usualSideShare = 420;
    const auto& rows = layout.rows;
    const bool hasUpperRow = parts.hasUpper || parts.mode == FrameMode::PresentedStepping;
    const bool hasLowerRow = parts.hasLower || parts.hasSide;
    int upper = hasUpperRow ? rows.height() : 0;
    if (hasUpperRow && hasLowerRow) {
        upper = limitedPart(dividers.upper > 0 ? thousandthsOf(dividers.upper, rows.height())
                                               : usualUpperHeight(parts, rows.height()),
                            rows.height(), lowestPane);
    }
    layout.upper = {rows.topLeft(), QSize(rows.width(), upper)};
    const auto below = rows.adjusted(paneGap, hasUpperRow ? upper : paneGap, -paneGap, -paneGap);
    layout.lower = parts.hasLower ? below : QRect();
    layout.side = parts.hasSide ? below : QRect();
    if (parts.hasLower && parts.hasSide) {
        const int side =
            limitedPart(thousandthsOf(chosenOr(dividers.side, usualSideShare), below.width()),
                        below.width(), narrowestPane);
        layout.lower.setWidth(below.width() - side - paneGap);
        layout.side.setLeft(below.right() + 1 - side);
    }
}

} // namespace

FrameLayout layOutFrame(QSize size, const FrameParts& parts, const Dividers& dividers)
{
    const int width = size.width();
    const int height = size.height() - (parts.hasBar ? FrameLayout::barHeight : 0);
    const bool hasPictures = parts.hasUpper || parts.hasLower || parts.hasSide;
    const auto widthOf = [&](int requested, int room) {
        return limitedPart(std::min(requested, room - 2 * narrowestPane + paneGap), room,
                           narrowestPane);
    };
    int column = parts.hasColumn
        ? widthOf(chosenOr(dividers.column, usualColumnWidth(parts, width)), width)
        : 0;
    int aside = parts.hasAside
        ? widthOf(chosenOr(dividers.aside, usualAsideWidth(parts, width)), width - column)
        : 0;
    if (!hasPictures) {
        (parts.hasAside ? aside : column) = parts.hasAside ? width - column : width;
    }

    FrameLayout layout;
    const bool isFullWidth = parts.mode == FrameMode::PresentedStepping;
    layout.pictures =
        isFullWidth ? QRect(0, 0, width, height) : QRect(column, 0, width - column - aside, height);
    layout.rows = layout.pictures.adjusted(0, 0, 0, -parts.footerHeight);
    layout.footer = {layout.rows.left(), layout.rows.bottom() + 1, layout.rows.width(),
                     parts.footerHeight};
    layOutRows(layout, parts, dividers);

    if (isFullWidth) {
        const auto row = layout.upper;
        aside = parts.hasUpper ? aside : width - column;
        layout.column = {paneGap, row.top() + paneGap, std::max(column - paneGap, 0),
                         row.height() - 2 * paneGap};
        layout.upper = row.adjusted(column, 0, -aside, 0);
        layout.aside = {width - aside, row.top(), aside - paneGap, row.height()};
    } else {
        // A lesson's column ends with the lesson's own transport, beside the bar.
        layout.column = {0, 0, column, parts.mode == FrameMode::Lesson ? size.height() : height};
        layout.aside = {width - aside, paneGap, aside - paneGap, height - 2 * paneGap};
    }
    if (parts.hasBar) {
        const int left = parts.mode == FrameMode::Lesson ? column : 0;
        layout.bar = {left, height, width - left, FrameLayout::barHeight};
    }
    return layout;
}

} // namespace lightcone::window
