#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTimer>

#include <deque>

namespace lightcone::dialogs::connect {

/// Shows the log of a program that Lightcone has started. The selected node's lines appear as they
/// arrive. While the cursor is in the past, the last line before the cursor is marked.
class ProgramLog final : public QWidget
{
    Q_OBJECT

public:
    ProgramLog(const common::theme::Theme& theme, common::run::RunView& run,
               QWidget* parent = nullptr);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void startOver();
    void catchUp();
    void listNodes();
    void appendNewLines();
    void markCursor();

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    QComboBox* m_node;
    QLineEdit* m_filter;
    QPlainTextEdit* m_text;
    QTimer m_timer; ///< polls, because new lines arrive without a trace event
    std::shared_ptr<const session::ProgramOutput> m_output;
    std::deque<Instant> m_times; ///< the time of each row of m_text
    std::uint64_t m_read = 0; ///< the number of the newest line that was read
    NodeId m_selected{}; ///< the cursor's node at the last update
    std::optional<Instant> m_marked; ///< nullopt while the cursor follows the end
};

} // namespace lightcone::dialogs::connect
