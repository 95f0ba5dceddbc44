#pragma once

#include "views/panels/timeline/canvas/diagram_content.h"

#include <QCoreApplication>
#include <QString>

namespace lightcone::panels::timeline {

/// Describes the elements of the diagram in words, for tooltips and screen readers.
class DiagramDescriber
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::panels::timeline::DiagramDescriber)

public:
    DiagramDescriber(const common::run::RunView& run, const ModeSelector& mode,
                     const PictureStore& pictures, const DiagramContent& content);

    /// Returns the tooltip for an element as rich text; empty if the element has none.
    [[nodiscard]] QString tooltip(const render::HitTarget& target) const;

    /// Returns plain text for a screen reader. The current branch must have the event.
    [[nodiscard]] QString spokenText(EventId event) const;

private:
    [[nodiscard]] QString describeOverview(const render::HitTarget& target) const;
    [[nodiscard]] QString describeEvent(EventId event) const;
    [[nodiscard]] QString describePosition(EventId event) const;
    [[nodiscard]] QString describeReason(EventId event) const;
    [[nodiscard]] QString describeMessage(EventId send, EventId end) const;
    [[nodiscard]] QString describeOperation(EventId request) const;
    [[nodiscard]] QString describeBundle(const render::HitTarget& target) const;
    [[nodiscard]] QString describeLane(NodeId lane) const;
    [[nodiscard]] QString nameOf(NodeId node) const;

    const common::run::RunView& m_run;
    const ModeSelector& m_mode;
    const PictureStore& m_pictures;
    const DiagramContent& m_content;
};

} // namespace lightcone::panels::timeline
