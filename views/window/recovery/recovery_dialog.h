#pragma once

#include "views/window/commands/opening/file_commands.h"
#include "views/window/recovery/autosave.h"
#include "views/window/recovery/unsaved_copy.h"

#include <QDialog>
#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>

#include <memory>
#include <vector>

namespace lightcone::window {

/// Offers to recover the unsaved copies that earlier windows have left behind. The dialog owns the
/// copies while it exists, so that no other window offers them too. It opens only simulations and
/// recordings, and never starts a program.
class RecoveryDialog final : public QDialog
{
    Q_OBJECT

public:
    RecoveryDialog(std::vector<std::shared_ptr<UnsavedCopy>> copies, Autosave& autosave,
                   FileCommands& files, QWidget* parent);

private:
    struct RecoverableCopy
    {
        std::shared_ptr<UnsavedCopy> copy;
        UnsavedCopy::Content content;

        [[nodiscard]] bool canOpen() const
        {
            return content.recorded || (content.simulated && !content.damaged);
        }
    };

    void addRow(const RecoverableCopy&);
    [[nodiscard]] const RecoverableCopy* selectedCopy() const;
    void refresh();
    void recover();
    void saveAs();
    void discard();
    void removeChosen(const QString& message);

    Autosave& m_autosave;
    FileCommands& m_files;
    std::vector<RecoverableCopy> m_copies; ///< one for each row
    QLabel* m_heading;
    QTreeWidget* m_list;
    QLabel* m_detail;
    QPushButton* m_recover;
    QPushButton* m_save;
    QPushButton* m_discard;
    QPushButton* m_later;
};

} // namespace lightcone::window
