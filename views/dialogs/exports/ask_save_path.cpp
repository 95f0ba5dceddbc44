#include "views/dialogs/exports/ask_save_path.h"

#include "views/dialogs/exports/export_dialog.h"

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>

namespace lightcone::dialogs::exports {

QString askSavePath(QWidget* parent, const QString& title, const QString& suggested,
                    const QString& filter)
{
    const QFileInfo file(QDir::home(), suggested);
    QFileDialog dialog(parent, title, file.path(), filter);
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    dialog.selectFile(file.filePath());
    auto path = dialog.exec() == QDialog::Accepted ? dialog.selectedFiles().value(0) : QString();
    if (path.isEmpty() || !QFileInfo(path).suffix().isEmpty()) {
        return path;
    }
    // Add the suffix and confirm overwriting here. Qt would add its default suffix only after the
    // native dialog has checked whether the file exists.
    const auto chosen = dialog.selectedNameFilter();
    const auto kind = chosen.contains(u"*.") ? chosen : dialog.nameFilters().constFirst();
    path += u'.' + kind.section(u'.', -1).chopped(1);
    return ExportDialog::confirmOverwrite(parent, title, path) ? path : QString();
}

} // namespace lightcone::dialogs::exports
