#pragma once

#include <QString>

class QWidget;

namespace lightcone::dialogs::exports {

/// Asks for a file name; empty if the user cancels. Adds a missing extension before asking whether
/// to overwrite.
QString askSavePath(QWidget* parent, const QString& title, const QString& suggested,
                    const QString& filter);

} // namespace lightcone::dialogs::exports
