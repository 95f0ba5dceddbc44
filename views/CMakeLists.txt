# The views: a folder for each. The theme is below all, the window above all.

# What several views use; the headers that hold all of Qt take three times as long.
set(LIGHTCONE_VIEWS_HEADERS
    <algorithm> <array> <chrono> <functional> <map> <memory> <optional> <span> <string>
    <string_view> <variant> <vector> <fmt/format.h> <boost/describe.hpp> <boost/mp11.hpp>
    <QAbstractTableModel> <QAction> <QApplication> <QComboBox> <QContextMenuEvent> <QDialog>
    <QDialogButtonBox> <QDir> <QFileDialog> <QFileInfo> <QFormLayout> <QHBoxLayout> <QHeaderView>
    <QImage> <QInputDialog> <QKeyEvent> <QLabel> <QLineEdit> <QLocale> <QMenu> <QMessageBox>
    <QPainter> <QPushButton> <QRegularExpression> <QScrollArea> <QStyle> <QTimer> <QToolButton>
    <QToolTip> <QTreeView> <QVBoxLayout> <QWidget>)
set(LIGHTCONE_VIEWS_HEADERS "${LIGHTCONE_VIEWS_HEADERS}" PARENT_SCOPE)
set(LIGHTCONE_VIEWS_HOUSE engine/session/session.h views/run/run_view.h views/theme/theme.h)
set(LIGHTCONE_VIEWS_HOUSE "${LIGHTCONE_VIEWS_HOUSE}" PARENT_SCOPE)
lightcone_add_pch(views HEADERS ${LIGHTCONE_VIEWS_HEADERS} HOUSE ${LIGHTCONE_VIEWS_HOUSE}
                  LIBRARIES ${LIGHTCONE_BASICS} Qt6::Widgets Qt6::Svg)

# The engine lays the pictures out and Qt paints them, so little time is spent here.
lightcone_unit(NAME lightcone_views_panels TYPE STATIC PROFILE views FOLDERS views WITHOUT views/window
               LIBRARIES lightcone_incidents Qt6::Widgets Qt6::Svg Qt6::Charts)
lightcone_unit(NAME lightcone_views_window TYPE STATIC PROFILE views FOLDERS views/window
               LIBRARIES lightcone_views_panels Qt6::DBus)
