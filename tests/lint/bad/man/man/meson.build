install_man('other.1')
