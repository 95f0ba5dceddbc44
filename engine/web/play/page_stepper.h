#pragma once

#include "engine/session/stepping/stepper_state.h"
#include "engine/web/play/page_session.h"

namespace lightcone::web {

/// The list of choices at a page's cursor, with its previews. The list is empty unless the page
/// steps manually.
class PageStepper
{
public:
    /// Lists the choices again if the moment has changed, and previews the selected choice.
    void update(const PageSession&, const render::Vocabulary&);

    /// Returns true if a choice that is not selected still needs its preview, from which the list
    /// knows whether the choice would violate an invariant.
    [[nodiscard]] bool needsTime() const;
    /// Computes one of these previews. Returns true if the list must be shown again.
    bool previewNextChoice(const render::Vocabulary&);

    session::StepperState state;
    std::size_t maxRowsOfGroup = rowsAtOnce;

    /// A run under load can have thousands of messages in flight.
    static constexpr std::size_t rowsAtOnce = 40;

private:
    void preview(std::size_t index, const render::Vocabulary&);

    session::BranchPoint m_point;
    session::Stepping m_stepping = session::Stepping::Off;
    decltype(render::Vocabulary::staging) m_staging;
};

} // namespace lightcone::web
