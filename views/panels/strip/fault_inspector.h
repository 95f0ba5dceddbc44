#pragma once

#include "views/panels/strip/fault_editor.h"
#include "views/panels/strip/popover.h"

#include <QTimer>

class QLabel;
class QPushButton;

namespace lightcone::panels::strip {

class FaultFields;

/// Shows the exact values of one fault, and edits them through the FaultEditor. Each valid change
/// is previewed. Enter or a click elsewhere applies the changes, and Esc discards them. The
/// inspector deletes itself when it closes.
class FaultInspector final : public Popover
{
    Q_OBJECT

public:
    /// A bar with neither a fault nor a line proposes a new fault. `members` are the valid targets.
    FaultInspector(const common::theme::Theme& theme, common::run::RunView& run,
                   FaultEditor& editor, const render::StripBar& bar,
                   const std::vector<NodeId>& members, QWidget& window);
    ~FaultInspector() override;

    /// Closes the inspector. Applies the user's changes if they are valid.
    void applyAndClose();
    void discardAndClose();

    /// Returns true if the editor's current edit is the inspector's.
    [[nodiscard]] bool ownsEdit() const { return m_ownsEdit; }

    /// Starts the preview of a new fault. Has no effect on an existing fault.
    void previewNewFault();

signals:
    void closed(bool hadFocus);

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    [[nodiscard]] bool isNew() const { return !m_bar.fault && m_bar.line == 0; }
    [[nodiscard]] bool isModified() const;
    [[nodiscard]] QString readOnlyReason() const;
    [[nodiscard]] std::optional<session::FaultFieldError> fieldError() const;
    void addButtons();
    bool beginEdit();
    bool preview();
    void apply();
    void deleteFault();
    void followEditor();
    void showNote(const QString& text, bool isError);
    void finish();

    common::run::RunView& m_run;
    FaultEditor& m_editor;
    const render::StripBar m_bar;
    const session::FaultFormModel m_model;
    FaultFields* m_fields;
    QLabel* m_note;
    QPushButton* m_apply = nullptr; ///< nullptr if the fault is read-only
    QTimer m_errorDelay; ///< keeps a half-typed value from being reported
    bool m_ownsEdit = false;
    bool m_isClosed = false;
};

} // namespace lightcone::panels::strip
