#pragma once

#include <QFile>
#include <QString>
#include <QWidget>

namespace lightcone::window {

/// Shows one of our own Markdown pages, from an open file, beside the window.
void showPage(const QString& title, QFile& file, QWidget& window);

} // namespace lightcone::window
