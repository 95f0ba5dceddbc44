#pragma once

#include "views/run/run_view.h"
#include "views/theme/cursor.h"
#include "views/theme/theme.h"
#include "views/window/parts/transport.h"
#include "views/window/services.h"

#include <QWidget>

namespace lightcone::window {

/// A small, purely decorative cluster. It pauses while it is hidden, and never runs if the user
/// prefers reduced motion.
class LiveCluster final : public QWidget
{
    Q_OBJECT

public:
    LiveCluster(const theme::Theme& theme, const Services& services, QWidget* parent = nullptr);

    [[nodiscard]] const run::RunView& run() const { return m_run; }

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void play();

    const theme::Theme& m_theme;
    run::RunView m_run;
    theme::Cursor& m_cursor = m_run.cursor();
    Transport m_transport;
};

} // namespace lightcone::window
